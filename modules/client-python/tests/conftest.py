import asyncio
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import partial

import pytest
from fake_service import LIMIT, FakeService

import evenkeel_client
from evenkeel_client import opensearch


@pytest.fixture
def service(monkeypatch):
    monkeypatch.setattr("evenkeel_client._active.LOOKUP_INTERVAL", 0.01)
    monkeypatch.setattr("evenkeel_client._service.WATCH_INTERVAL", 0.01)
    # Each test has its own name, and so its own metrics.
    with closing(FakeService(f"{uuid.uuid4().hex}.test")) as service:
        yield service


@pytest.fixture(scope="session")
def loop():
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return loop


def parse(request):
    """Takes a request as in faults.csv and fallback.csv."""
    method, path, *pit = request.split()
    return method, path, {"pit": {"id": "a"}} if pit else {} if method.startswith("P") else None


class Client:
    """Lets one test drive the blocking and the async client."""

    def __init__(self, official, submit):
        self.official = official
        self.submit = submit

    def send(self, request, **options):
        method, path, body = parse(request)
        client = self.official.options(**options)
        return self.submit(
            lambda: client.perform_request(method, path, body=body, headers={"content-type": "application/json"})
        )

    def search(self, size=1, **options):
        return self.submit(lambda: self.official.options(**options).search(index="products", size=size)).result(LIMIT)

    def pinned(self):
        return Client(evenkeel_client.pinned(self.official), self.submit)

    def close(self):
        self.submit(self.official.close).result(LIMIT)


class OpenSearchClient(Client):
    def send(self, request, **options):
        method, path, body = parse(request)
        return self.submit(lambda: self.official.transport.perform_request(method, path, options, body))

    def search(self, size=1, **options):
        return self.submit(lambda: self.official.search(index="products", size=size, **options)).result(LIMIT)

    def pinned(self):
        return OpenSearchClient(opensearch.pinned(self.official), self.submit)


@pytest.fixture(params=["blocking", "async"])
def connect(request, service, loop):
    """A test with ``every_client`` also gets the two clients for OpenSearch."""
    module, driver = (opensearch, OpenSearchClient) if "opensearch" in request.param else (evenkeel_client, Client)

    def connect(url=f"http://{service.host}", **options):
        options = {"url": f"{url}:{service.port}", "deadline": 2 * LIMIT, "resolver": service.resolve} | options
        if "async" in request.param:
            client = driver(
                module.connect_async(**options), lambda call: asyncio.run_coroutine_threadsafe(call(), loop)
            )
        else:
            client = driver(module.connect(**options), threads.submit)
        return clients.enter_context(closing(client))

    with ThreadPoolExecutor(50) as threads, ExitStack() as clients:
        yield connect


@pytest.fixture
def connect_both(service, connect):
    """A client that knows both clusters. The standby has the fallback alias."""
    service.standby.alias = "200"
    return partial(connect, service="shop", clusters=service.clusters)
