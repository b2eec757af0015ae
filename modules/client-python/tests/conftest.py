import asyncio
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from functools import partial

import pytest
from fake_service import LIMIT, FakeService

import evenkeel_client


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


class Client:
    """Lets one test drive the blocking and the async client."""

    def __init__(self, official, submit):
        self.official = official
        self.submit = submit

    def send(self, request, **options):
        method, path, *pit = request.split()
        body = {"pit": {"id": "a"}} if pit else {} if method.startswith("P") else None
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


@pytest.fixture(params=["blocking", "async"])
def connect(request, service, loop):
    def connect(url=f"http://{service.host}", **options):
        options = {"url": f"{url}:{service.port}", "deadline": 2 * LIMIT, "resolver": service.resolve} | options
        if request.param == "blocking":
            client = Client(evenkeel_client.connect(**options), threads.submit)
        else:
            client = Client(
                evenkeel_client.connect_async(**options), lambda call: asyncio.run_coroutine_threadsafe(call(), loop)
            )
        return clients.enter_context(closing(client))

    with ThreadPoolExecutor(50) as threads, ExitStack() as clients:
        yield connect


@pytest.fixture
def connect_both(service, connect):
    """A client that knows both clusters. The standby has the mark."""
    service.standby.mark = "200"
    return partial(connect, service="search", clusters=service.clusters)
