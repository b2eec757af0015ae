"""Processes that are forked, frozen or patched by gevent."""

import multiprocessing
import socket
import ssl
import subprocess
import sys
import threading
import time
from contextlib import ExitStack

import pytest
import trustme
from fake_service import LIMIT, PRIMARY, STANDBY

import evenkeel_client
from evenkeel_client import Cluster, StaleAnswers, _clock, _metrics, source_of
from evenkeel_client._threads import Threads


def run_forked(work):
    worker = multiprocessing.get_context("fork").Process(target=work, daemon=True)
    worker.start()
    worker.join(LIMIT)
    assert worker.exitcode == 0


def slow_resolver(service):
    """A call that did not wait for the lookup would overtake it."""
    return lambda host: (service.resolve(host), time.sleep(0.1))[0]


@pytest.fixture
def client(service):
    service.standby.alias = "200"
    cache = StaleAnswers(max_bytes=1 << 20, max_age=LIMIT)
    options = {"service": "shop", "clusters": service.clusters, "resolver": slow_resolver(service)}
    with evenkeel_client.connect(f"http://{service.host}:1", deadline=LIMIT, stale_answers=cache, **options) as client:
        client.search()
        yield client


def test_the_first_write_of_a_forked_worker_follows_a_switch(service, client):
    def work():
        service.addresses = [STANDBY]
        assert client.index(index="products", document={})["from"] == STANDBY

    run_forked(work)


def test_the_first_write_after_a_suspension_follows_a_switch(service, client, monkeypatch):
    service.addresses = [STANDBY]
    offset, suspended = _clock._offset
    monkeypatch.setattr(_clock, "_offset", (offset, suspended + 60))

    assert client.index(index="products", document={})["from"] == STANDBY


def test_the_first_search_after_a_suspension_falls_back(service, client, monkeypatch):
    service.primary.play("503+600")
    offset, suspended = _clock._offset
    monkeypatch.setattr(_clock, "_offset", (offset, suspended + 12))

    assert client.search()["from"] == STANDBY


def test_a_forked_worker_falls_back_at_once_whichever_locks_its_parent_held(service, client):
    def work():
        assert client.search()["from"] == STANDBY

    service.primary.play("503")
    state = client.transport.node_pool.get().services.running()
    locks = [state.active._lock, state.budget._lock, state.settings.stale_answers._lock, _metrics.CALLS._lock]
    locks += [state.active.side.addresses[0].pool._lock, state.meters.calls["fallback"]._sum._lock]
    with ExitStack() as held:
        for lock in locks:
            held.enter_context(lock)
        run_forked(work)


def test_a_forked_worker_keeps_the_stale_answers_but_not_their_lock(service, client):
    def work():
        assert cache._lock is not lock
        assert source_of(client.search()).age > 0

    cache = client.transport.node_pool.get().services.settings.stale_answers
    lock = cache._lock
    service.primary.play("503")
    service.standby.play("503")
    run_forked(work)


@pytest.fixture
def ca_certs(service):
    authority = trustme.CA()
    service.primary.tls = service.standby.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert(PRIMARY, STANDBY).configure_cert(service.primary.tls)
    with authority.cert_pem.tempfile() as path:
        yield path


def test_a_forked_worker_finds_no_lock_of_a_handshake_held(service, ca_certs, monkeypatch):
    class SlowHandshake(ssl.SSLSocket):
        """OpenSSL holds its lock for too short a time to aim a fork at it."""

        def do_handshake(self):
            with trust_store:
                is_in_handshake.set()
                time.sleep(0.1)
                super().do_handshake()

    def accept_after_fork(connection, **options):
        """The servers share this process, so the worker would inherit the locks of their handshakes too."""
        has_forked.wait(LIMIT)
        return ssl.SSLContext.wrap_socket(service.primary.tls, connection, **options)

    def work():
        has_forked.set()
        assert not trust_store.locked()
        assert client.search()["from"] == PRIMARY

    has_forked = multiprocessing.Event()
    monkeypatch.setattr(service.primary.tls, "wrap_socket", accept_after_fork)
    trust_store, is_in_handshake = threading.Lock(), threading.Event()
    tls = ssl.create_default_context(cafile=ca_certs)
    tls.sslsocket_class = SlowHandshake
    clusters = {ip: Cluster(f"https://{ip}:{service.port}", ssl_context=tls) for ip in (PRIMARY, STANDBY)}
    with evenkeel_client.connect(f"http://{PRIMARY}:1", service="shop", clusters=clusters, deadline=LIMIT) as client:
        client.transport.node_pool.get().services.get()
        assert is_in_handshake.wait(LIMIT)
        run_forked(work)


def test_a_step_that_gevent_patches_halfway_logs_no_error(monkeypatch, caplog):
    def step():
        if socket.socket is not Patched:
            monkeypatch.setattr(socket, "socket", Patched)
            raise TypeError("SSLSocket does not have a public constructor")
        has_started_again.set()

    class Patched(socket.socket):
        pass

    has_started_again = threading.Event()
    Threads().repeat(step)

    assert has_started_again.wait(LIMIT)
    assert not caplog.records


GEVENT = """
import os, ssl, sys, warnings
from gevent import joinall, monkey, spawn
port, ca_certs, order = sys.argv[1:]
warnings.simplefilter("ignore", monkey.MonkeyPatchWarning)
if order == "patch-first":
    monkey.patch_all()
from evenkeel_client import Cluster, connect

client = connect(f"http://{PRIMARY}:1", service="shop", deadline=60, clusters={
    "primary": Cluster(f"https://{PRIMARY}:{port}", ca_certs=ca_certs),
    "standby": Cluster(f"https://{STANDBY}:{port}", ssl_context=ssl.create_default_context(cafile=ca_certs))})
client.indices.refresh()
if order != "no-fork" and os.fork():
    sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
if order != "patch-first":
    monkey.patch_all()
print({search.get()["from"] for search in joinall([spawn(client.search) for _ in range(20)])})
"""


@pytest.mark.parametrize("order", ["patch-first", "fork-first", "no-fork"])
def test_hanging_searches_fall_back_under_gevent(service, ca_certs, order):
    service.primary.play("200 hang", probe="503")
    service.standby.alias = "200"
    script = f"PRIMARY, STANDBY = {PRIMARY, STANDBY}{GEVENT}"

    command = [sys.executable, "-c", script, str(service.port), ca_certs, order]
    result = subprocess.run(command, capture_output=True, text=True, timeout=LIMIT)

    assert result.stdout.strip() == str({STANDBY}), result.stderr
    assert "Traceback" not in result.stderr
