import json
from pathlib import Path
from types import SimpleNamespace

import pytest

from evenkeel_client import _clock
from evenkeel_client._rules.answers import Verdict, judge, with_foreign_terms
from evenkeel_client._rules.fallback_alias import FallbackAliasState
from evenkeel_client._rules.health import AddressHealth, State
from evenkeel_client._rules.requests import Request, RequestKind, Response
from evenkeel_client._rules.retries import RetryBudget
from evenkeel_client._rules.routing import Answer, DnsAge, RoutingByAddress, RoutingByCluster


def test_allows_one_jittered_retry_for_ten_calls_after_its_reserve():
    budget, pauses = RetryBudget(), set()
    for _ in range(1001):
        budget.on_call()
        pauses.add(budget.acquire(1, "", time_left=10, unix_time=0))

    assert len(pauses - {None}) == 110


@pytest.mark.parametrize("header, seconds", [("3", 3), ("Thu, 01 Jan 1970 00:00:05 GMT", 5), ("soon", 0)])
def test_waits_as_long_as_retry_after_says(header, seconds):
    assert int(RetryBudget().acquire(1, header, time_left=10, unix_time=0)) == seconds


@pytest.mark.parametrize("now, expected", [(119, Answer.STALE), (120, Answer.OTHER_CLUSTER)])
def test_dns_leads_back_only_after_the_window(now, expected):
    routing = RoutingByAddress(120)
    routing.on_service_addresses(frozenset("a"), 0)

    assert routing.on_service_addresses(frozenset("ab"), 0) is Answer.SAME_CLUSTER
    assert routing.on_service_addresses(frozenset("b"), 0) is Answer.OTHER_CLUSTER
    assert routing.on_service_addresses(frozenset("a"), now) is expected


@pytest.mark.parametrize(
    "outcomes, expected",
    [([], Answer.STALE), ([False], Answer.OTHER_CLUSTER), ([True, False], Answer.STALE), ([False, True], Answer.STALE)],
)
def test_the_window_holds_no_client_on_a_cluster_that_has_only_failed(outcomes, expected):
    routing = two_clusters()
    routing.on_service_addresses(frozenset("b"), 0)
    routing.on_service_addresses(frozenset("a"), 1)
    for is_answer in outcomes:
        routing.on_active_outcome(is_answer=is_answer)

    assert routing.on_service_addresses(frozenset("b"), 2) is expected


def two_clusters():
    routing = RoutingByCluster(120)
    routing.on_cluster_addresses("primary", frozenset("a"), 0)
    routing.on_cluster_addresses("standby", frozenset("b"), 0)
    return routing


def test_a_load_balancer_that_rotates_its_addresses_is_no_switch():
    routing = two_clusters()
    routing.on_service_addresses(frozenset("a"), 0)

    assert routing.on_service_addresses(frozenset("c"), 1) is Answer.UNCLEAR
    routing.on_cluster_addresses("primary", frozenset("c"), 2)
    assert routing.on_service_addresses(frozenset("a"), 3) is Answer.SAME_CLUSTER
    assert routing.on_service_addresses(frozenset("c"), 3) is Answer.SAME_CLUSTER
    assert routing.on_service_addresses(frozenset("bc"), 4) is Answer.UNCLEAR
    assert (routing.active, routing.switches) == ("primary", 0)


def test_an_address_belongs_to_the_cluster_that_had_it_last():
    routing = two_clusters()
    routing.on_cluster_addresses("primary", frozenset("c"), 1)
    routing.on_cluster_addresses("standby", frozenset("a"), 2)
    routing.on_service_addresses(frozenset("a"), 2)

    assert routing.active == "standby"


def test_after_a_pause_only_a_lookup_that_started_later_counts():
    age = DnsAge(["name"])
    age.on_awake(0)
    assert not age.is_fresh(0)
    age.on_lookup("name", started_at=0)
    assert age.is_fresh(1) and not age.is_fresh(2)

    age.on_awake(60)
    age.on_lookup("name", started_at=1)
    assert not age.is_fresh(60)
    age.on_lookup("name", started_at=60)
    assert age.is_fresh(60)


def test_a_lookup_that_hangs_holds_up_calls_for_two_seconds():
    age = DnsAge(["name"])

    assert [age.on_awake(now) or age.is_fresh(now) for now in range(4)] == [False, False, True, True]


def test_the_clock_counts_a_suspension_and_never_goes_back(monkeypatch):
    monkeypatch.setattr(_clock, "_offset", (1000, 0))
    readings = []
    for wall in (1000, 1060, 500, 530):
        monkeypatch.setattr(_clock, "time", SimpleNamespace(monotonic=lambda: 0, time=lambda wall=wall: wall))
        readings.append(_clock.clock())

    assert readings == [0, 60, 60, 90]


def test_the_probe_starts_when_a_call_waits_while_no_search_is_answered():
    health = AddressHealth()
    health.on_search_answered(1)
    health.on_waiting(since=0, now=1.2)
    assert not health.needs_probe

    health.on_waiting(since=0, now=1.4)
    assert health.needs_probe


def test_two_failed_probes_take_an_address_down_and_each_relapse_doubles_its_recovery():
    health, now, recoveries = AddressHealth(), 0, []
    for pause in (0, 0, 0, 0, 0, 0, 120):
        now += pause
        health.on_probe_failed(now)
        assert health.state is State.UP
        health.on_probe_failed(down_at := now)
        while health.on_probe_passed(now) or health.state is not State.UP:
            now += 1
        recoveries.append(now - down_at)

    assert recoveries == [5, 10, 20, 40, 60, 60, 5]


def test_the_probe_waits_longer_for_a_distant_cluster_but_not_after_one_slow_answer():
    health = AddressHealth()
    health.on_round_trip(5)
    assert health.probe_timeout < 0.6

    for _ in range(5):
        health.on_round_trip(0.2)
    assert health.probe_timeout == pytest.approx(1.3)


def test_a_search_that_is_answered_between_failed_probes_shows_a_distant_cluster():
    health = AddressHealth()
    health.on_probe_failed(0.8)
    health.on_search_answered(0.9)
    health.on_probe_failed(1.3)

    assert health.state is State.UP
    assert health.probe_timeout > 1.5


def test_a_write_counts_for_metadata_requests_until_a_later_probe_fails():
    health = AddressHealth()
    health.on_probe_failed(0)
    health.on_probe_sent(0)
    health.on_write_succeeded(1)
    health.on_probe_failed(2)
    assert health.state_for(RequestKind.METADATA) is State.UP
    assert health.state_for(RequestKind.SEARCH) is State.DOWN

    health.on_probe_sent(3)
    health.on_probe_failed(4)
    assert health.state_for(RequestKind.METADATA) is State.DOWN


def test_silence_counts_from_the_first_probe_and_ends_with_any_response():
    health = AddressHealth()
    for now in (100, 101):
        health.on_probe_sent(now)
        health.on_probe_failed(now + 1)
    assert health.silence(110) == 10

    health.on_response()
    assert health.silence(110) <= 0


def answer(status, body=b"{}"):
    return Response(SimpleNamespace(status=status), body)


def check(alias, status, now):
    alias.on_check(answer(status), now, now)
    return alias.is_readable(now)


@pytest.mark.parametrize("status, ends_at", [(404, 1), (401, 1), (403, 1), (503, 5), (429, 60), (504, 60)])
def test_a_fallback_alias_ends_with_a_refusal_and_outlasts_checks_that_only_time_out(status, ends_at):
    alias = FallbackAliasState()
    assert check(alias, 200, 0)

    assert next(now for now in range(1, 99) if not check(alias, status, now)) == ends_at


@pytest.mark.parametrize(
    "status, searched_until, back_at, trusted_at",
    [(503, 0, 9, 9), (503, 0, 10, 40), (504, 0, 59, 59), (504, 0, 60, 90), (504, 59, 100, 100)],
)
def test_the_alias_of_a_cluster_that_was_away_counts_after_thirty_seconds(status, searched_until, back_at, trusted_at):
    alias = FallbackAliasState()
    check(alias, 200, 0)
    for now in range(1, back_at):
        check(alias, status, now)
        if now <= searched_until:
            alias.on_contact(now)

    assert next(now for now in range(back_at, 199) if check(alias, 200, now)) == trusted_at


def test_a_process_that_was_frozen_forgets_the_fallback_alias_and_trusts_its_next_check():
    alias = FallbackAliasState()
    check(alias, 200, 0)

    alias.on_check(answer(200), sent_at=1, now=12)

    assert not alias.is_known(12) and not alias.is_readable(12)
    assert check(alias, 200, 12)


def test_an_alias_that_expires_during_an_outage_is_kept_until_the_outage_ends():
    alias = FallbackAliasState()

    def is_readable(count, now, *, is_other_down=True):
        alias.on_awake(now)
        alias.on_check(answer(200, b'{"count":%d}' % count), now, now, is_other_down=is_other_down)
        return alias.is_readable(now)

    assert not is_readable(1, 0)
    assert is_readable(2, 1) and is_readable(1, 2) and is_readable(1, 12)
    assert not is_readable(1, 13, is_other_down=False) and not is_readable(1, 14)
    assert is_readable(0, 15) and not is_readable(1, 80)


def test_a_fallback_changes_only_the_headers_of_a_multi_search():
    searches = b'{"allow_no_indices": %s}\n{"query":{"term":{"allow_no_indices":true}}}\n'
    request = Request(RequestKind.MULTI_SEARCH, "POST", "/_msearch?allow_no_indices=true", {}, searches % b"true")

    assert request.for_fallback().target == "/_msearch?allow_no_indices=false"
    assert request.for_fallback().body == searches % b"false"


@pytest.mark.parametrize("header, rest", [(b"", b"}"), (b"{ }", b"}"), (b'{"index":"a*"}', b',"index":"a*"}')])
def test_a_multi_search_of_templates_requires_its_indices_in_each_header(header, rest):
    request = Request(RequestKind.MULTI_SEARCH, "POST", "/_msearch/template", {}, (header + b"\n{}\n") * 2)

    assert request.for_fallback() == request._replace(body=(b'{"allow_no_indices":false' + rest + b"\n{}\n") * 2)


REAL_ANSWERS = (Path(__file__).parents[2] / "client/src/test/resources/answers.jsonl").read_text().splitlines()


@pytest.mark.parametrize("real", list(map(json.loads, REAL_ANSWERS)), ids=lambda it: f"{it['engine']} {it['call']}")
def test_finds_the_verdict_of_the_table(real):
    method, target, body = *real["call"].split(), real["request"].encode()
    request = Request(RequestKind.of(method, target, body), method, target, {}, body)

    assert request.judge(answer(real["status"], real["body"].encode())).name.lower() == real["verdict"]


def test_a_missing_source_is_an_answer():
    assert Request(RequestKind.GET, "GET", "/a/_source/1", {}).judge(answer(404, b"{}")) is Verdict.COMPLETE


def test_a_shard_that_fails_without_a_reason_is_lost():
    assert judge(200, b'{"_shards":{"failed":1,"failures":[{"reason":null}]}}') is Verdict.FAILED


def test_a_foreign_term_replaces_each_term_but_those_in_documents():
    hit = {"_primary_term": 1, "_source": {"a": {"_primary_term": 3}}}

    assert json.loads(with_foreign_terms(json.dumps({"docs": [hit]}).encode())) == {
        "docs": [hit | {"_primary_term": 2**53 - 1}]
    }
