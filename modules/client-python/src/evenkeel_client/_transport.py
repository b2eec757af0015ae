"""Plugs this package's call logic into the official client, as its only node."""

import asyncio
import copy
import re
import time
import warnings
from typing import Any
from urllib.parse import quote

from elastic_transport import (
    AsyncTransport,
    BaseAsyncNode,
    BaseNode,
    HttpHeaders,
    NodeConfig,
    NodePool,
    Transport,
    TransportApiResponse,
)
from elastic_transport.client_utils import DEFAULT

from ._call import Call, Pin
from ._rules.requests import Request, RequestKind
from ._service import ServicePerProcess
from ._source import Meta, with_source

_NO_DEADLINE = 7 * 24 * 3600
_NOT_IN_URLS = re.compile("[^!-~]+")
_RETRY_OPTIONS = ("max_retries", "retry_on_status", "retry_on_timeout", "retry_backoff_base", "retry_backoff_cap")


class Node(BaseNode):
    services: ServicePerProcess
    pin: Pin | None = None
    base_url = ""

    def __init__(self, config: NodeConfig) -> None:
        super().__init__(config)
        # The official transport reads this property twice for each call.
        self.base_url = super().base_url

    def pinned(self) -> "Node":
        """Returns a node that shares the connections of this one, and stays on the cluster that is active now."""
        node, service = copy.copy(self), self.services.running()
        is_known = service and service.active.is_fresh() and service.active.side
        node.pin = self.pin or Pin(service.active.switches if service and is_known else None)
        return node

    def _call(
        self, method: str, target: str, body: bytes | None, headers: HttpHeaders | None, timeout: Any, sleep: Any
    ) -> Call:
        request = Request(
            RequestKind.of(method, target, body),
            method,
            _NOT_IN_URLS.sub(lambda unsafe: quote(unsafe[0]), target),
            {name.lower(): value for name, value in headers.items()} if headers else {},
            body,
        )
        timeout = self.services.settings.deadline if timeout is DEFAULT else timeout or _NO_DEADLINE
        return Call(self.services.get(), request, timeout, self.pin, sleep)


class BlockingNode(Node):
    def perform_request(
        self,
        method: str,
        target: str,
        body: bytes | None = None,
        headers: HttpHeaders | None = None,
        request_timeout: Any = DEFAULT,
    ) -> Any:
        try:
            self._call(method, target, body, headers, request_timeout, _block).run().send(None)
        except StopIteration as done:
            return done.value
        finally:
            self.services.after_call()

    def close(self) -> None:
        if not self.pin:
            self.services.close()


async def _block(seconds: float) -> None:
    time.sleep(seconds)


class AsyncNode(Node, BaseAsyncNode):
    async def perform_request(  # type: ignore[override]
        self,
        method: str,
        target: str,
        body: bytes | None = None,
        headers: HttpHeaders | None = None,
        request_timeout: Any = DEFAULT,
    ) -> Any:
        try:
            return await self._call(method, target, body, headers, request_timeout, asyncio.sleep).run()
        finally:
            self.services.after_call()

    async def close(self) -> None:  # type: ignore[override]
        for address in [] if self.pin else self.services.close():
            await address.pool.wait_closed()


class OneNode(NodePool):
    """Replaces the official pool, which logs the node as dead and takes a lock that a fork could leave held."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        [self.node] = super().all()

    def all(self) -> list[BaseNode]:
        return [self.node]

    def get(self) -> BaseNode:
        return self.node

    def mark_dead(self, node: BaseNode, _now: float | None = None) -> None:
        pass

    def mark_live(self, node: BaseNode) -> None:
        pass


class BlockingTransport(Transport):
    def perform_request(self, method: str, target: str, **options: Any) -> TransportApiResponse:
        return _with_source(target, super().perform_request(method, target, **_without_retries(options)))


class AsyncioTransport(AsyncTransport):
    async def perform_request(self, method: str, target: str, **options: Any) -> TransportApiResponse:  # type: ignore[override]
        return _with_source(target, await super().perform_request(method, target, **_without_retries(options)))


def _without_retries(options: dict[str, Any]) -> dict[str, Any]:
    """Disables the official retries, even with ``options(max_retries=...)``, because they would repeat writes."""
    for name in _RETRY_OPTIONS:
        if (value := options.pop(name, DEFAULT)) is not DEFAULT and value:
            message = f"{name} has no effect, so remove it: evenkeel_client decides which requests are safe to repeat"
            warnings.warn(message, stacklevel=2)
    options["max_retries"] = 0
    return options


def _with_source(target: str, response: TransportApiResponse) -> TransportApiResponse:
    meta, body = response
    if "search" in target and type(body) is dict and isinstance(meta, Meta):
        return TransportApiResponse(meta, with_source(body, meta.source))
    return response
