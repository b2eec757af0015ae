"""What the probe and the fallback alias do to calls. The table in fallback.csv has the single calls."""

from contextlib import closing

import pytest
from elasticsearch import ApiError, ConnectionTimeout
from fake_service import DEAD, LIMIT, PRIMARY, STANDBY, FaultServer, wait_until
from prometheus_client import REGISTRY

from evenkeel_client import StaleAnswers, source_of

MAPPING = "GET /products/_mapping"
METADATA = [
    "GET /",
    "GET /products",
    MAPPING,
    "GET /products/_settings",
    "GET /_alias/shop",
    "POST /products/_field_caps",
    "GET /_cluster/health",
]


@pytest.fixture(autouse=True)
def fast_checks(monkeypatch):
    monkeypatch.setattr("evenkeel_client._probe.PROBE_INTERVAL", 0.02)
    monkeypatch.setattr("evenkeel_client._probe.ALIAS_INTERVAL", 0.1)
    monkeypatch.setattr("evenkeel_client._rules.health._PROBE_AFTER", 0.02)


def await_probes(server, count):
    """The last of them may not have ended yet."""
    before = server.probes
    wait_until(lambda: server.probes >= before + count)


def test_all_waiting_searches_move_and_return_while_writes_and_gets_stay(service, connect_both, monkeypatch):
    monkeypatch.setattr("evenkeel_client._rules.health._FIRST_RECOVERY", 0.1)
    service.primary.play("held")
    client = connect_both(connections_per_node=5)
    stay = [client.send("POST /products/_doc"), client.send("GET /products/_doc/1")]
    wait_until(lambda: len(service.primary.requests) == 2)
    searches = [client.send("POST /_search") for _ in range(40)]
    wait_until(lambda: len(service.primary.requests) == 5)

    service.primary.probe = "503"
    assert {call.result(LIMIT)["from"] for call in searches} == {STANDBY}
    assert client.search()["from"] == STANDBY
    assert len(service.primary.requests) == 5

    service.primary.probe = "200"
    service.primary.release.set()
    assert [call.result(LIMIT)["from"] for call in stay] == [PRIMARY, PRIMARY]
    wait_until(lambda: client.search()["from"] == PRIMARY)
    assert {target.partition("?")[0] for target in service.standby.requests} <= {"/_search", "/products/_search"}


@pytest.mark.parametrize("success", ["probe", "write"])
def test_metadata_requests_return_after_one_success_and_still_fall_back(service, connect_both, monkeypatch, success):
    monkeypatch.setattr("evenkeel_client._rules.health._FIRST_RECOVERY", LIMIT * 2)
    monkeypatch.setattr("evenkeel_client._rules.health._PROBE_TIMEOUT_WHILE_DOWN", LIMIT)
    service.hosts["primary.test"] = [PRIMARY, DEAD]
    service.primary.play("reset", probe="reset")
    client = connect_both()
    wait_until(lambda: client.search() and service.primary.probes > 2)
    service.primary.play("200", probe="reset")
    assert client.send(MAPPING).result(LIMIT)["from"] == STANDBY

    if success == "probe":
        service.primary.probe = "200"
        await_probes(service.primary, 2)
    else:
        service.primary.probe = "held"
        wait_until(lambda: service.primary.is_holding)
        client.send("PUT /products").result(LIMIT)

    assert {client.send(request).result(LIMIT)["from"] for request in METADATA} == {PRIMARY}
    assert client.search()["from"] == STANDBY
    service.primary.play("503 hang", probe=service.primary.probe)
    assert client.send(MAPPING).result(LIMIT)["from"] == STANDBY
    hanging = client.send(MAPPING)
    wait_until(lambda: len(service.primary.requests) == 2)
    service.primary.probe = "reset"
    service.primary.release.set()
    assert hanging.result(LIMIT)["from"] == STANDBY


def test_calls_leave_an_address_that_is_down_for_another_one_without_a_fallback_alias(service, connect):
    with closing(FaultServer(DEAD, service.port)) as second:
        service.primary.play("hang")
        client = connect()
        waiting = client.send("POST /_search")
        wait_until(lambda: service.primary.requests)
        service.resolve_to(PRIMARY, DEAD)

        service.primary.probe = "503"

        assert waiting.result(LIMIT)["from"] == DEAD
        assert {client.send("POST /products/_doc").result(LIMIT)["from"] for _ in range(20)} == {DEAD}
        assert len(second.requests) == 21


@pytest.mark.parametrize("alias, other", [("404", "200"), ("200", "partial")])
def test_a_search_without_an_alternative_outlasts_a_pause(service, connect_both, alias, other):
    service.standby.alias = alias
    service.standby.play(other)
    service.primary.play("held", probe="reset")
    call = connect_both().send("POST /_search")
    await_probes(service.primary, 10)

    service.primary.release.set()

    assert call.result(LIMIT)["from"] == PRIMARY


def test_slow_searches_that_time_out_move_nothing_and_stop_no_write(service, connect_both):
    client = connect_both()
    client.search()
    service.primary.play("hang")
    for call in [client.send("POST /_search", request_timeout=0.2) for _ in range(12)]:
        assert isinstance(call.exception(LIMIT), ConnectionTimeout)

    service.primary.play("200")

    assert client.send("POST /products/_doc").result(LIMIT)["from"] == PRIMARY
    assert service.standby.requests == []


@pytest.mark.parametrize("knows_clusters", [False, True])
def test_the_cache_answers_without_waiting_while_all_is_down(service, connect, connect_both, knows_clusters):
    cache = StaleAnswers(max_bytes=1 << 20, max_age=LIMIT)
    client = (connect_both if knows_clusters else connect)(stale_answers=cache)
    client.search()
    service.primary.play("hang", probe="reset")
    service.standby.play("hang", probe="reset")

    assert source_of(client.search()).age > 0
    sent = service.primary.requests + service.standby.requests
    assert source_of(client.search()).age > 0
    assert service.primary.requests + service.standby.requests == sent


@pytest.mark.parametrize("answer, warnings", [("404", 0), ("403", 1)])
def test_searches_stop_falling_back_when_the_fallback_alias_is_gone(service, connect_both, caplog, answer, warnings):
    def is_available():
        return REGISTRY.get_sample_value("evenkeel_client_fallback_available", {"host": service.host})

    service.primary.play("503+600")
    client = connect_both()
    assert client.search()["from"] == STANDBY
    wait_until(lambda: is_available() == 1)

    service.standby.alias, before = answer, service.standby.alias_checks
    wait_until(lambda: is_available() == 0 and service.standby.alias_checks >= before + 3)

    with pytest.raises(ApiError):
        client.search()
    assert caplog.text.count("searches cannot fall back to standby") == warnings


def test_searches_fall_back_to_the_primary_after_a_switch(service, connect_both):
    service.primary.alias = "200"
    client = connect_both()
    client.search()
    service.resolve_to(STANDBY)
    service.standby.play("503")

    assert source_of(client.search()) == ("primary", True, None)


def test_a_filter_cannot_hide_a_partial_answer_of_the_other_side(service, connect_both):
    service.primary.play("503")

    connect_both().send("POST /bücher/_search?filter_path=hits").result(LIMIT)

    assert service.standby.requests == [
        "/b%C3%BCcher/_search?filter_path=hits&allow_no_indices=false&allow_partial_search_results=false"
    ]


def test_gets_fall_back_if_that_is_allowed(service, connect_both):
    service.primary.play("503+600")
    client = connect_both(gets_fall_back=True)

    assert {client.send(get).result(LIMIT)["from"] for get in ("GET /products/_doc/1", "POST /_mget")} == {STANDBY}


@pytest.mark.parametrize(
    "fault, sent",
    [("reset", "POST /a/_search?scroll=1m"), ("500", "POST /_search/scroll"), ("500", "POST /_search pit")],
)
def test_a_scroll_or_a_point_in_time_says_why_it_fails(service, connect_both, fault, sent):
    service.primary.play(fault)

    assert "works only in the cluster that has opened it" in str(connect_both().send(sent).exception(LIMIT))


def test_a_standby_that_is_too_slow_for_its_checks_still_gets_searches(service, connect_both, monkeypatch):
    monkeypatch.setattr("evenkeel_client._probe.ALIAS_TIMEOUT", 0.05)
    monkeypatch.setattr("evenkeel_client._rules.fallback_alias._VALID_FOR", 0)
    service.primary.play("503")
    client = connect_both()
    wait_until(lambda: client.send("POST /_search").exception(LIMIT) is None)

    service.standby.alias = service.standby.probe = "hang"
    service.primary.play("frozen")
    await_probes(service.standby, 3)

    assert client.search()["from"] == STANDBY


@pytest.mark.parametrize("probe", ["401", "404", "partial"])
def test_searches_do_not_return_to_a_cluster_that_only_answers(service, connect_both, monkeypatch, probe):
    monkeypatch.setattr("evenkeel_client._rules.health._FIRST_RECOVERY", 0)
    service.primary.play("reset", probe="reset")
    client = connect_both()
    client.search()
    await_probes(service.primary, 3)

    service.primary.play("200", probe=probe)
    await_probes(service.primary, 5)

    assert client.search()["from"] == STANDBY
