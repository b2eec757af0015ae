import re
from pathlib import Path

import pytest
from elasticsearch import ApiError, ConnectionError, ConnectionTimeout
from fake_service import DEAD, LIMIT, wait_until
from prometheus_client import REGISTRY, generate_latest

import evenkeel_client
from evenkeel_client import NotSentError
from evenkeel_client.queued import QueuedWrites

ROOT = Path(__file__).parents[3]
LINES = (ROOT / "modules/client/src/test/resources/faults.csv").read_text().splitlines()
TABLE = [re.split(", +", line) for line in LINES if not line.startswith("#")]


def describe(call):
    try:
        return str(call.result(LIMIT).meta.status)
    except ApiError as error:
        return str(error.status_code)
    except NotSentError:
        return "not-sent"
    except ConnectionTimeout:
        return "timeout"
    except ConnectionError:
        return "no-answer"


@pytest.mark.parametrize("fault, sent, received, retries, result", TABLE)
def test_follows_the_table(service, connect, fault, sent, received, retries, result):
    client = connect()
    if fault == "dead":
        service.addresses = [DEAD]
    else:
        client.search()  # HTTP libraries repeat requests on a reused connection.
    service.primary.play(fault)

    call = client.send(sent, request_timeout=1 if result == "timeout" else LIMIT, max_retries=5)

    assert describe(call) == result
    if result == "timeout":
        wait_until(lambda: not service.primary.connections)
    assert len(service.primary.requests) == int(received)
    assert REGISTRY.get_sample_value("evenkeel_client_retries_total", {"service": service.host}) == int(retries)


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
    client = connect()
    service.primary.play("reset")
    wait_until(lambda: "the last 10 requests" in str(client.send("PUT /_bulk").exception()))

    service.primary.play("200")
    wait_until(lambda: describe(client.send("PUT /_bulk")) == "200")


@pytest.mark.parametrize("option", ["sniff_on_start", "max_retries", "retry_on_timeout", "request_timeout"])
def test_refuses_options_that_defeat_it(option):
    with pytest.raises(ValueError, match=option):
        evenkeel_client.connect("http://search.test:9200", **{option: 1})


def test_the_alert_rules_use_metrics_that_exist():
    evenkeel_client.connect("http://search.test:9200").close()
    QueuedWrites("search", {"bootstrap.servers": "127.0.0.1:1"}).close()
    name = re.compile(r"evenkeel_\w+")

    used = set(name.findall((ROOT / "deploy/prometheus/evenkeel-client-alerts.yml").read_text()))

    assert used and used <= set(name.findall(generate_latest().decode()))
