"""How calls share the connections to one address."""

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from elasticsearch import ConnectionTimeout
from fake_service import LIMIT, wait_until

import evenkeel_client


def test_a_busy_caller_cannot_keep_the_connection_from_a_waiting_one(service, connect):
    client = connect(connections_per_node=1)
    official, in_flight = client.official, client.official.transport.node_pool.get().services.get().in_flight

    def block():
        return [official.info() for _ in range(20)]

    async def suspend():
        return [await official.info() for _ in range(20)]

    service.primary.play("held")
    busy = client.submit(suspend if asyncio.iscoroutinefunction(official.close) else block)
    wait_until(lambda: service.primary.requests)
    waiting = client.send("GET /waiting")
    wait_until(lambda: sum(attempt.request.target in ("/", "/waiting") for attempt in in_flight.copy()) == 2)

    service.primary.release.set()

    assert busy.result(LIMIT) and waiting.result(LIMIT)
    assert service.primary.requests.index("/waiting") < 10


def test_a_call_that_has_waited_for_half_of_its_time_lets_newer_ones_pass(service, connect):
    """With strict FIFO, an overloaded client sends each call just before its deadline, and all calls time out."""
    client = connect(connections_per_node=1)
    in_flight = client.official.transport.node_pool.get().services.get().in_flight

    def send(target, **options):
        call = client.send(f"GET {target}", **options)
        wait_until(lambda: call.done() or target in (attempt.request.target for attempt in in_flight.copy()))
        return call

    service.primary.play("held")
    send("/first")
    wait_until(lambda: service.primary.requests)
    send("/late", request_timeout=2)
    time.sleep(1)
    newer = send("/newer")

    service.primary.release.set()

    assert newer.result(LIMIT)
    assert service.primary.requests[:2] == ["/first", "/newer"]


@pytest.mark.filterwarnings("ignore::ResourceWarning", "ignore::pytest.PytestUnraisableExceptionWarning")
def test_the_deadline_holds_when_each_call_has_its_own_event_loop(service):
    """That is how Flask and Django's WSGI handler run async views."""
    client = evenkeel_client.connect_async(f"http://{service.host}:{service.port}", resolver=service.resolve)
    service.primary.play("hang 200")
    with ThreadPoolExecutor(1) as thread:
        hanging = thread.submit(asyncio.run, asyncio.wait_for(client.options(request_timeout=0.5).info(), 5))
        wait_until(lambda: service.primary.requests)
        asyncio.run(client.info())

        assert isinstance(hanging.exception(), ConnectionTimeout)
