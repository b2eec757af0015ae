"""Which cluster a call reaches, and with which credentials."""

import gc
import pickle
import ssl
from contextlib import ExitStack

import pytest
import trustme
from elasticsearch import ApiError, SSLError, helpers
from fake_dns import FakeDns
from fake_service import DEAD, LIMIT, PRIMARY, STANDBY, wait_until

import evenkeel_client
from evenkeel_client import Cluster, ClusterSwitchedError, NotSentError, StaleAnswers, source_of


def test_each_cluster_gets_its_own_credentials_unless_the_call_has_some(service, connect_both):
    service.standby.authorization = "ApiKey standby"
    clusters = service.clusters | {"standby": Cluster(service.clusters["standby"], api_key="standby")}
    client = connect_both(clusters=clusters, api_key="shared")
    service.primary.play("200 503")

    assert source_of(client.search()) == ("primary", False, None)
    assert service.primary.headers["authorization"] == "ApiKey shared"
    assert source_of(client.search()) == ("standby", True, None)
    service.resolve_to(STANDBY)
    assert source_of(client.search()) == ("standby", False, None)
    assert service.standby.headers["host"] == f"standby.test:{service.port}"
    assert b"ApiKey" not in pickle.dumps(client.search())
    with pytest.raises(ApiError):
        client.search(api_key="shared")
    assert service.standby.headers["authorization"] == "ApiKey shared"


def test_each_cluster_is_verified_with_its_own_host_and_ca(service, connect_both):
    with ExitStack() as files:
        clusters = {}
        for name, host, server in [("primary", "primary.test", service.primary), ("standby", STANDBY, service.standby)]:
            authority, server.tls = trustme.CA(), ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
            authority.issue_cert(host).configure_cert(server.tls)
            ca_certs = files.enter_context(authority.cert_pem.tempfile())
            clusters[name] = Cluster(f"https://{host}:{service.port}", ca_certs=ca_certs)
        service.primary.play("200 503")
        client = connect_both(clusters=clusters)
        assert [client.search()["from"] for _ in range(2)] == [PRIMARY, STANDBY]

        swapped = Cluster(clusters["primary"].url, ca_certs=ca_certs)
        with pytest.raises(SSLError, match="not sent"):
            connect_both(clusters=clusters | {"primary": swapped}).send("PUT /_bulk").result(LIMIT)


@pytest.mark.parametrize("addresses", [[DEAD], [PRIMARY, STANDBY]])
def test_a_name_that_matches_no_cluster_or_both_changes_nothing(service, connect_both, caplog, addresses):
    client = connect_both()
    client.search()
    service.resolve_to(*addresses)

    assert client.search()["from"] == PRIMARY
    assert caplog.text.count("must belong to exactly one cluster") == 1
    with pytest.raises(NotSentError, match=f"exactly one cluster, but primary has ..{PRIMARY}"):
        connect_both().search()


@pytest.mark.parametrize("knows_clusters", [False, True])
def test_a_stale_answer_does_not_hold_a_new_client_on_a_dead_cluster(service, connect, connect_both, knows_clusters):
    service.hosts["primary.test"], service.addresses = [DEAD], [STANDBY]
    client = connect_both() if knows_clusters else connect()
    client.search()
    service.resolve_to(DEAD)
    service.resolve_to(STANDBY)

    assert client.send("POST /products/_doc").result(LIMIT)["from"] == STANDBY


def test_a_pinned_client_stays_on_its_cluster_or_fails(service, connect_both):
    client = connect_both(stale_answers=StaleAnswers(max_bytes=1 << 20, max_age=LIMIT))
    before_the_first_lookup = client.pinned()
    before_the_first_lookup.search()
    client.search()
    job = client.pinned()
    service.primary.play("503+600")
    with pytest.raises(ApiError):
        job.search()

    service.resolve_to(STANDBY)

    for pinned in (job, before_the_first_lookup):
        with pytest.raises(ClusterSwitchedError, match="not sent"):
            pinned.send("PUT /_bulk", opaque_id="options keep the pin").result(LIMIT)
    assert service.standby.requests == []
    assert client.search()["from"] == client.pinned().search()["from"] == STANDBY


def test_closing_a_pinned_client_leaves_the_shared_one_open(connect):
    client = connect()
    client.pinned().close()

    assert client.search()["from"] == PRIMARY


def test_a_write_that_waits_for_its_connection_is_not_sent_when_the_client_closes(service, connect):
    service.primary.play("hang")
    client = connect(connections_per_node=1)
    search = client.send("POST /_search")
    wait_until(lambda: service.primary.requests)
    writes = [client.send("POST /products/_doc") for _ in range(20)]
    wait_until(lambda: len(client.official.transport.node_pool.node.services.get().in_flight) > len(writes))

    client.close()

    assert {type(call.exception(LIMIT)) for call in [search, *writes]} == {NotSentError}
    assert service.primary.requests == ["/_search"]


def test_neither_an_error_nor_a_repr_shows_credentials():
    assert "secret" not in repr(Cluster("https://user:secret@a:1"))
    with pytest.raises(ValueError, match="line break") as error:
        evenkeel_client.connect("http://a:1", api_key="secret\n")
    assert "secret" not in str(error.value)


def test_the_helpers_of_the_official_client_keep_the_pin(service):
    def documents():
        yield {"n": 1}
        yield {"n": 2}
        service.resolve_to(STANDBY)
        yield {"n": 3}

    with evenkeel_client.connect(f"http://{service.host}:{service.port}", resolver=service.resolve) as client:
        with pytest.raises(ClusterSwitchedError):
            helpers.bulk(evenkeel_client.pinned(client), documents(), chunk_size=1)

    assert service.primary.requests and not service.standby.requests


def test_uses_the_name_server_in_the_environment(service, connect, monkeypatch):
    service.addresses = [STANDBY]
    with FakeDns(service) as server:
        monkeypatch.setenv("EVENKEEL_DNS", f"127.0.0.1:{server.server_address[1]}")

        assert connect(resolver=None).search()["from"] == STANDBY


def test_a_client_that_is_closed_or_garbage_leaves_no_connection(service):
    def used_client():
        url = f"http://{service.host}:{service.port}"
        client = evenkeel_client.connect(url, service="shop", clusters=service.clusters, resolver=service.resolve)
        client.search()
        return client

    used_client()
    (closed := used_client()).close()

    wait_until(lambda: gc.collect() >= 0 and not service.primary.connections | service.standby.connections)
    with pytest.raises(NotSentError, match="closed"):
        closed.search()


@pytest.mark.parametrize("setting", ["service", "probe_index"])
def test_a_pattern_is_refused_because_it_would_count_as_a_fallback_alias_on_any_cluster(setting):
    with pytest.raises(ValueError, match=setting):
        evenkeel_client.connect("http://a:1", **{setting: "*"})


@pytest.mark.parametrize("service, names", [(None, "ab"), ("search", "a"), ("search", "abc")])
def test_clusters_are_two_and_need_the_name_of_the_service(service, names):
    with pytest.raises(ValueError, match="clusters"):
        evenkeel_client.connect("http://a:1", service=service, clusters=dict.fromkeys(names, "http://b:1"))
