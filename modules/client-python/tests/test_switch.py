import multiprocessing
import socket
import ssl

import pytest
import trustme
from elasticsearch import SSLError
from fake_service import DEAD, LIMIT, PRIMARY, STANDBY, wait_until
from prometheus_client import REGISTRY

import evenkeel_client


@pytest.fixture
def ca_certs(service):
    authority = trustme.CA()
    service.primary.tls = service.standby.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert("search.test", STANDBY).configure_cert(service.primary.tls)
    with authority.cert_pem.tempfile() as file:
        yield file


def test_leaves_a_healthy_cluster_closes_its_connections_and_ignores_a_stale_answer(service, connect):
    client = connect()
    assert client.search()["from"] == PRIMARY

    service.resolve_to(STANDBY)
    wait_until(lambda: not service.primary.connections)
    service.resolve_to(PRIMARY)

    assert client.search()["from"] == STANDBY
    assert REGISTRY.get_sample_value("evenkeel_client_switches_total", {"host": service.host}) == 1


def test_moves_all_hanging_searches_despite_the_retry_budget(service, connect):
    service.primary.play("hang")
    client = connect(connections_per_node=5)
    calls = [client.send("POST /_search") for _ in range(40)]
    wait_until(lambda: len(service.primary.requests) == 5)

    service.resolve_to(STANDBY)

    assert {call.result(LIMIT)["from"] for call in calls} == {STANDBY}
    assert len(service.primary.requests) == 5


def test_a_sent_write_finishes_on_the_old_cluster_and_a_waiting_one_moves(service, connect):
    service.primary.play("held")
    client = connect(connections_per_node=1)
    sent = client.send("PUT /products/_doc/sent")
    wait_until(lambda: service.primary.requests)
    waiting = client.send("PUT /products/_doc/waiting")

    service.resolve_to(STANDBY)
    service.primary.release.set()

    assert [sent.result(LIMIT)["from"], waiting.result(LIMIT)["from"]] == [PRIMARY, STANDBY]
    assert service.primary.requests + service.standby.requests == ["/products/_doc/sent", "/products/_doc/waiting"]


def test_starts_without_dns_and_keeps_its_addresses_when_dns_fails_again(service, connect):
    service.addresses = []
    client = connect()
    with pytest.raises(evenkeel_client.NotSentError, match=service.host):
        client.search()

    service.resolve_to(DEAD, PRIMARY)
    service.resolve_to()

    assert client.search()["from"] == PRIMARY


def test_tls_verifies_the_name_of_the_service_not_the_address(service, connect, ca_certs):
    client = connect("https://search.test", ca_certs=ca_certs)
    assert client.search()["from"] == PRIMARY
    service.resolve_to(STANDBY)
    assert client.search()["from"] == STANDBY

    with pytest.raises(SSLError, check=lambda error: "not valid for 'other.test'" in error.message):
        connect("https://other.test", ca_certs=ca_certs).search()


def test_moves_a_write_that_hangs_in_the_tls_handshake(service, connect, ca_certs):
    service.addresses = [DEAD]
    with socket.create_server((DEAD, service.port)) as frozen:
        call = connect("https://search.test", ca_certs=ca_certs).send("PUT /_bulk")
        frozen.settimeout(LIMIT)
        with frozen.accept()[0] as connection:
            connection.recv(1)
            service.resolve_to(STANDBY)

            assert call.result(LIMIT)["from"] == STANDBY


def test_a_forked_worker_follows_the_name_without_disturbing_its_parent(service):
    def work():
        service.addresses = [STANDBY]
        wait_until(lambda: client.search()["from"] == STANDBY)

    with evenkeel_client.connect(f"http://{service.host}:{service.port}", resolver=service.resolve) as client:
        client.search()
        worker = multiprocessing.get_context("fork").Process(target=work, daemon=True)
        worker.start()
        worker.join(LIMIT)

        assert worker.exitcode == 0
        assert client.search()["from"] == PRIMARY
