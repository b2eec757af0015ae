"""The asyncio client. Each attempt is a task, which a switch or the deadline cancels."""

import asyncio
import socket
from concurrent.futures import Future
from contextvars import ContextVar
from typing import Any, ClassVar

import aiohttp
from aiohttp.abc import AbstractResolver, ResolveResult
from elastic_transport import AiohttpHttpNode, BaseAsyncNode, ConnectionError, HttpHeaders, NodeConfig, TransportError
from elastic_transport.client_utils import DEFAULT

from ._rules import NotSentError, Outcome, Response
from ._service import INACTIVE, Call, Pool, Service, Settings

_attempt: ContextVar[tuple[Pool, Call]] = ContextVar("attempt")


class AsyncFailoverNode(BaseAsyncNode):
    settings: ClassVar[Settings]

    def __init__(self, config: NodeConfig) -> None:
        super().__init__(config)
        self._service = Service(config, self.settings, _AsyncPool)

    async def perform_request(  # type: ignore[override]
        self,
        method: str,
        target: str,
        body: bytes | None = None,
        headers: HttpHeaders | None = None,
        request_timeout: Any = DEFAULT,
    ) -> Any:
        call = Call(self._service, method, target, body, headers, request_timeout)
        # Polls, because waiting in the loop's executor would take its threads from the application.
        while not self._service.first_lookup.is_set() and call.time_left() > 0:
            await asyncio.sleep(0.005)
        while True:
            pool = self._service.pool
            outcome = call.begin_attempt(pool) or call.end_attempt(pool, await pool.send(call))
            if (pause := call.pause_after(pool, outcome)) is None:
                return call.finish(outcome)
            await asyncio.sleep(pause)

    async def close(self) -> None:  # type: ignore[override]
        self._service.close()
        if closing := self._service.pool.closing:
            await asyncio.wrap_future(closing)


class _AsyncPool(Pool):
    def __init__(self, config: NodeConfig) -> None:
        super().__init__()
        self.closing: Future[None] | None = None
        self._node = _Node(config)
        self._in_flight: dict[asyncio.Task[Outcome], Call] = {}
        self._loop: asyncio.AbstractEventLoop | None = None

    async def send(self, call: Call) -> Outcome:
        self._loop = asyncio.get_running_loop()
        if self.is_retired:
            return NotSentError(INACTIVE)
        task = asyncio.create_task(self._exchange(call))
        self._in_flight[task] = call
        try:
            await asyncio.wait([task], timeout=call.time_left())
            return task.result() if task.done() and not task.cancelled() else ConnectionError("the request was aborted")
        finally:
            task.cancel()
            del self._in_flight[task]

    async def _exchange(self, call: Call) -> Outcome:
        _attempt.set((self, call))
        try:
            return Response(*await self._node.perform_request(*call.request, request_timeout=None))
        except TransportError as error:
            return error

    def retire(self) -> None:
        self.is_retired = True
        if self._loop and not self._loop.is_closed():
            self.closing = asyncio.run_coroutine_threadsafe(self._drain(), self._loop)

    async def _drain(self) -> None:
        for task, call in self._in_flight.items():
            if call.can_move():
                task.cancel()
        await asyncio.gather(*self._in_flight, return_exceptions=True)
        await self._node.close()


class _Node(AiohttpHttpNode):
    def _create_aiohttp_session(self) -> None:
        """The official session, with our connector. The official node has no option for one."""
        self._loop = asyncio.get_running_loop()
        self.session = aiohttp.ClientSession(
            headers=self.headers,
            skip_auto_headers=("accept", "accept-encoding", "user-agent"),
            cookie_jar=aiohttp.DummyCookieJar(),
            connector=_Connector(
                limit=self.config.connections_per_node,
                resolver=_KnownAddresses(),
                use_dns_cache=False,
                ssl=self._ssl_context or True,
            ),
        )


class _Connector(aiohttp.TCPConnector):
    async def connect(self, *args: Any, **kwargs: Any) -> aiohttp.connector.Connection:
        pool, call = _attempt.get()
        if call.is_sent:
            # After a reset, aiohttp repeats PUT and DELETE by itself, and a bulk request is a PUT.
            raise aiohttp.ClientConnectionError("the connection was lost after the request was sent")
        connection = await super().connect(*args, **kwargs)
        if pool.is_retired:
            connection.close()
            raise aiohttp.ClientConnectionError(INACTIVE)
        call.is_sent = True
        return connection


class _KnownAddresses(AbstractResolver):
    async def resolve(self, host: str, port: int = 0, family: int = 0) -> list[ResolveResult]:
        pool, _ = _attempt.get()
        return [
            ResolveResult(
                hostname=host,
                host=address,
                port=port,
                family=socket.AF_INET6 if ":" in address else socket.AF_INET,
                proto=0,
                flags=socket.AI_NUMERICHOST,
            )
            for address in pool.shuffled_addresses()
        ]

    async def close(self) -> None:
        pass
