import re
from pathlib import Path

import opensearchpy
import pytest
from elasticsearch import ApiError, ConnectionError, ConnectionTimeout
from fake_service import DEAD, LIMIT, STANDBY, every_client, wait_until
from prometheus_client import REGISTRY, generate_latest

import evenkeel_client
from evenkeel_client import NotSentError, WriteBlockedError, source_of
from evenkeel_client.queued import QueuedWrites

ROOT = Path(__file__).parents[3]


def table(name):
    lines = (ROOT / "modules/client/src/test/resources" / name).read_text().splitlines()
    return [re.split(", +", line) for line in lines if not line.startswith("#")]


def describe(call):
    if error := call.exception(LIMIT):
        return describe_error(error)
    return "fallback" if source_of(call.result()).is_fallback else "200"


def describe_error(error):
    match error:
        case opensearchpy.ConnectionError():
            assert isinstance(error, opensearchpy.ConnectionTimeout) == isinstance(error.info, ConnectionTimeout)
            return describe_error(error.info)
        case ApiError() | opensearchpy.TransportError():
            return str(error.status_code)
        case WriteBlockedError():
            return "partly-blocked" if error.partial_results else "blocked"
        case ConnectionTimeout():
            return "timeout"
        case NotSentError():
            return "not-sent"
        case ConnectionError():
            return "no-answer"
    raise error


@every_client
@pytest.mark.parametrize("fault, sent, received, retries, result", table("faults.csv"))
def test_follows_the_table(service, connect, fault, sent, received, retries, result):
    client = connect()
    if fault == "dead":
        service.addresses = [DEAD]
    else:
        client.search()  # HTTP libraries repeat requests on a reused connection.
    service.primary.play(fault)

    call = client.send(sent, request_timeout=1 if result == "timeout" else LIMIT)

    assert describe(call) == result
    if result == "timeout":
        wait_until(lambda: len(service.primary.connections) <= min(1, service.primary.probes))
    assert len(service.primary.requests) == int(received)
    assert REGISTRY.get_sample_value("evenkeel_client_retries_total", {"host": service.host}) == int(retries)


@every_client
@pytest.mark.parametrize("active, other, alias, sent, moved, result", table("fallback.csv"))
def test_follows_the_table_of_fallbacks(service, connect, active, other, alias, sent, moved, result):
    if active == "dead":
        service.addresses = service.hosts["primary.test"] = [DEAD]
    service.primary.play(active)
    service.standby.play(other)
    service.standby.alias = alias
    client = connect(service="shop", clusters=service.clusters)

    call = client.send(sent, request_timeout=1 if result == "timeout" else LIMIT)

    assert describe(call) == result
    assert len(service.standby.requests) == int(moved)
    if result == "fallback":
        assert (call.result()["from"], source_of(call.result())) == (STANDBY, ("standby", True, None))
        labels = {"host": service.host, "outcome": "fallback"}
        assert REGISTRY.get_sample_value("evenkeel_client_calls_seconds_count", labels) == 1


def test_the_deadline_includes_the_wait_for_a_connection(service, connect):
    service.primary.play("hang")
    client = connect(connections_per_node=1, deadline=0.05)
    client.send("GET /", request_timeout=None)
    wait_until(lambda: service.primary.requests)

    assert describe(client.send("PUT /_bulk")) == "timeout"
    assert service.primary.requests == ["/"]


def test_the_deadline_includes_the_first_lookup(service, connect):
    client = connect(deadline=0.05, resolver=lambda _: service.primary.release.wait())

    assert describe(client.send("GET /")) == "not-sent"


def test_stops_sending_to_a_silent_cluster_until_it_answers_again(service, connect):
    client = connect(deadline=0.1)
    service.primary.play("reset", probe="reset")
    wait_until(lambda: "does not respond to probes" in str(client.send("PUT /_bulk").exception()))

    service.primary.play("200")
    wait_until(lambda: describe(client.send("PUT /_bulk")) == "200")


@pytest.mark.parametrize(
    "option", ["sniff_on_start", "max_retries", "retry_on_timeout", "request_timeout", "node_class"]
)
def test_refuses_options_that_defeat_it(option):
    with pytest.raises(ValueError, match=option):
        evenkeel_client.connect("http://search.test:9200", **{option: 1})


def test_the_alert_rules_use_metrics_that_exist():
    evenkeel_client.connect("http://search.test:9200").close()
    QueuedWrites("shop", {"bootstrap.servers": "127.0.0.1:1"}).close()
    name = re.compile(r"evenkeel_\w+")

    used = set(name.findall((ROOT / "deploy/prometheus/evenkeel-client-alerts.yml").read_text()))

    assert used and used <= set(name.findall(generate_latest().decode()))
