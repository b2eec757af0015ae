"""Processes that are forked, frozen or patched by gevent."""

import multiprocessing
import ssl
import subprocess
import sys
import time
from contextlib import ExitStack

import pytest
import trustme
from fake_service import LIMIT, PRIMARY, STANDBY

import evenkeel_client
from evenkeel_client import StaleAnswers, _clock, _metrics, source_of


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
    service.standby.mark = "200"
    cache = StaleAnswers(max_bytes=1 << 20, max_age=LIMIT)
    options = {"service": "search", "clusters": service.clusters, "resolver": slow_resolver(service)}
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


GEVENT = """
import os, ssl, sys, warnings
from gevent import joinall, monkey, spawn
port, ca_certs, order = sys.argv[1:]
warnings.simplefilter("ignore", monkey.MonkeyPatchWarning)
if order == "patch-first":
    monkey.patch_all()
from evenkeel_client import Cluster, connect

client = connect(f"http://{PRIMARY}:1", service="search", deadline=60, clusters={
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
def test_hanging_searches_fall_back_under_gevent(service, order):
    authority = trustme.CA()
    service.primary.tls = service.standby.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert(PRIMARY, STANDBY).configure_cert(service.primary.tls)
    service.primary.play("200 hang", probe="503")
    service.standby.mark = "200"
    script = f"PRIMARY, STANDBY = {PRIMARY, STANDBY}{GEVENT}"

    with authority.cert_pem.tempfile() as ca_certs:
        command = [sys.executable, "-c", script, str(service.port), ca_certs, order]
        result = subprocess.run(command, capture_output=True, text=True, timeout=LIMIT)

    assert result.stdout.strip() == str({STANDBY}), result.stderr
    assert "Traceback" not in result.stderr
