"""The recipes of docs/start/applications.md, in real Gunicorn and Django."""

import json
import socket
import ssl
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from urllib.request import Request, urlopen

import django
import pytest
import trustme
from django.apps.registry import Apps
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from elasticsearch import Elasticsearch
from elasticsearch.dsl import AttrList, connections
from fake_dns import FakeDns
from fake_kafka import FakeKafka
from fake_service import LIMIT, STANDBY, wait_until
from recipes import recipe

from evenkeel_client import ClusterSwitchedError, Source, source_of

PAGES = """
import certifi
certifi.where = lambda: "ca.pem"
from app import *

@app.get("/about")
def about():
    return {}

@app.put("/direct")
def direct():
    return {"from": client.index(index="orders", document={})["from"]}

@app.put("/forgotten")
def forgotten():
    writes.delete("products", "1")
    return {}

# What a worker inherits with --preload: threads, connections and an answer from DNS.
client.search(index="products")
writes.delete("products", "1").result()
"""


@pytest.fixture
def variables(service, monkeypatch):
    """Those of the recipes."""
    service.standby.alias = "200"

    def export(scheme):
        for name, host in {"": service.host, "_PRIMARY": "primary.test", "_STANDBY": "standby.test"}.items():
            monkeypatch.setenv(f"SEARCH{name}_URL", f"{scheme}://{host}:{service.port}")

    with FakeDns(service) as dns:
        monkeypatch.setenv("EVENKEEL_DNS", f"127.0.0.1:{dns.server_address[1]}")
        yield export


class Gunicorn(subprocess.Popen):
    def __init__(self, directory, options):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            command = f"-m gunicorn --no-control-socket --bind fd://{listener.fileno()} {options} pages:app"
            super().__init__([sys.executable, *command.split()], cwd=directory, pass_fds=[listener.fileno()])
            self.url = f"http://127.0.0.1:{listener.getsockname()[1]}"

    def send(self, method, path):
        with urlopen(Request(self.url + path, method=method), timeout=LIMIT) as response:
            return json.loads(response.read() or "{}")


@contextmanager
def running(directory, kinds):
    sites = [Gunicorn(directory, options) for options in kinds]
    try:
        yield sites
    finally:
        for site in sites:
            site.terminate()
        assert {site.wait(LIMIT) for site in sites} == {0}


def test_gunicorn_stays_up_while_the_primary_hangs_and_follows_the_name(
    service, variables, monkeypatch, tmp_path, capfd
):
    """All four kinds of worker share one failover, because it takes real time."""
    authority, kafka = trustme.CA(), FakeKafka()
    authority.cert_pem.write_to_path(tmp_path / "ca.pem")
    service.primary.tls = service.standby.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    authority.issue_cert("primary.test", "standby.test").configure_cert(service.primary.tls)
    variables("https")
    monkeypatch.setenv("KAFKA_SERVERS", kafka.servers)
    (tmp_path / "app.py").write_text(recipe("app.py"))
    (tmp_path / "pages.py").write_text(PAGES)
    kinds = ["", "--worker-class gevent", "--workers 2 --preload", "--workers 2 --preload --worker-class gevent"]

    with running(tmp_path, kinds) as sites, ThreadPoolExecutor(40) as visitors:

        def visit(*requests):
            calls = [visitors.submit(site.send, *it.split()) for _ in range(5) for it in requests for site in sites]
            return [call.result() for call in calls]

        wait_until(lambda: {page["cluster"] for page in visit("GET /products")} == {"primary"})

        service.primary.play("frozen")
        pages = visit("GET /products", "GET /about", "PUT /products/rope")
        assert [page["cluster"] for page in pages if page] == ["standby"] * 20

        service.primary.play("200")
        service.addresses = [STANDBY]
        time.sleep(2.1)  # The age up to which a worker may rely on an answer from DNS.
        assert {page["from"] for page in visit("PUT /direct")} == {STANDBY}
        visit("PUT /forgotten")

    assert kafka.count() == len(kinds) + 20 + 20
    assert "Traceback" not in capfd.readouterr().err


@pytest.fixture
def shop(service, variables, monkeypatch):
    """Django starts once in a process, so each test loads the recipe again."""
    variables("http")
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "shop.settings")
    django.setup()
    call_command("migrate", run_syncdb=True, verbosity=0)
    settings = {"INSTALLED_APPS": []}
    exec(recipe("settings.py"), settings)
    monkeypatch.setattr("django.conf.settings.ELASTICSEARCH_DSL", settings["ELASTICSEARCH_DSL"])
    django.apps.apps.get_app_config("evenkeel").ready()
    from shop.documents import ProductDocument

    with connections.get_connection():
        yield ProductDocument


def test_django_searches_fall_back_and_its_writes_follow_the_name(service, shop):
    # Only the DSL's serializer knows an AttrList.
    search = shop.search().extra(search_after=AttrList([1]))
    assert source_of(search.execute()) == Source("primary")

    service.primary.play("frozen")
    assert source_of(search.execute(ignore_cache=True)) == Source("standby", is_fallback=True)

    service.resolve_to(STANDBY)
    shop.django.model.objects.create(name="anchor")

    assert service.standby.requests[-1].startswith("/_bulk")
    assert source_of(search.execute(ignore_cache=True)) == Source("standby")


@pytest.mark.filterwarnings("ignore:Passing transport options")
def test_a_rebuild_stops_when_traffic_moves(service, shop):
    service.primary.play("200 200 held 200")
    shop.django.model.objects.create(name="anchor")

    def move():
        wait_until(lambda: len(service.primary.requests) == 3)
        service.resolve_to(STANDBY)
        service.primary.release.set()

    with ThreadPoolExecutor() as thread, pytest.raises(ClusterSwitchedError):
        thread.submit(move)
        call_command("search_index", "--rebuild", "-f")

    assert not service.standby.requests
    assert source_of(shop.search().execute()) == Source("standby")


@pytest.mark.parametrize(
    "apps, error",
    [
        (["django_elasticsearch_dsl", "evenkeel_client.django"], "django_elasticsearch_dsl after"),
        (["django_elasticsearch_dsl"], "unexpected keyword argument 'service'"),
    ],
)
def test_django_builds_no_plain_client_if_our_app_is_last_or_missing(shop, monkeypatch, apps, error):
    monkeypatch.setattr(connections.connections, "elasticsearch_class", Elasticsearch)
    connections.configure()

    with pytest.raises((ImproperlyConfigured, TypeError), match=error):
        Apps(apps)
        shop.search().execute()


def test_django_refuses_a_client_that_it_would_drop(shop):
    connections.configure()
    connections.add_connection("default", Elasticsearch("http://localhost:9200"))

    with pytest.raises(ImproperlyConfigured, match="add_connection"):
        django.apps.apps.get_app_config("evenkeel").ready()
    connections.configure()
