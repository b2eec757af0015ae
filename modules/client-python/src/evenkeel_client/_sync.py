"""The blocking client. Another thread aborts a call by shutting down its socket."""

import socket
import threading
import time
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from typing import Any, ClassVar

from elastic_transport import BaseNode, HttpHeaders, NodeConfig, TransportError, Urllib3HttpNode
from elastic_transport.client_utils import DEFAULT
from urllib3.connection import HTTPConnection, HTTPSConnection

from ._rules import NotSentError, Outcome, Response
from ._service import INACTIVE, Call, Pool, Service, Settings, repeat

_CONNECT_TIMEOUT = 2
_attempt: ContextVar[tuple["_SyncPool", Call]] = ContextVar("attempt")


class FailoverNode(BaseNode):
    settings: ClassVar[Settings]

    def __init__(self, config: NodeConfig) -> None:
        super().__init__(config)
        self._service = Service(config, self.settings, _SyncPool)

    def perform_request(
        self,
        method: str,
        target: str,
        body: bytes | None = None,
        headers: HttpHeaders | None = None,
        request_timeout: Any = DEFAULT,
    ) -> Any:
        call = Call(self._service, method, target, body, headers, request_timeout)
        self._service.first_lookup.wait(call.time_left())
        while True:
            pool = self._service.pool
            outcome = call.begin_attempt(pool) or call.end_attempt(pool, pool.send(call))
            if (pause := call.pause_after(pool, outcome)) is None:
                return call.finish(outcome)
            time.sleep(pause)

    def close(self) -> None:
        self._service.close()


class _SyncPool(Pool):
    def __init__(self, config: NodeConfig) -> None:
        super().__init__()
        self._node = Urllib3HttpNode(config)
        connections: Any = self._node.pool
        connections.ConnectionCls = _TlsConnection if config.scheme == "https" else _Connection
        self._changed = threading.Condition()
        # Calls wait here, because the wait in urllib3's pool has no timeout.
        self._free = config.connections_per_node
        self._in_flight: dict[HTTPConnection, tuple[Call, socket.socket]] = {}
        self._has_watchdog = False

    def send(self, call: Call) -> Outcome:
        with self._changed:
            if not self._changed.wait_for(lambda: self._free or self.is_retired, call.time_left()):
                return NotSentError("all connections are busy")
            self._free -= 1
        token = _attempt.set((self, call))
        try:
            return Response(*self._node.perform_request(*call.request, max(call.time_left(), 0.001)))
        except TransportError as error:
            return error
        finally:
            _attempt.reset(token)
            with self._changed:
                self._in_flight = {key: use for key, use in self._in_flight.items() if use[0] is not call}
                self._free += 1
                self._changed.notify()

    def register(self, connection: HTTPConnection, call: Call, sock: socket.socket, *, is_sending: bool) -> None:
        """Notes which socket aborts the call. Raises if the call must not continue."""
        with self._changed:
            if self.is_retired or call.time_left() <= 0:
                raise OSError(INACTIVE if self.is_retired else "the deadline has passed")
            call.is_sent = is_sending
            self._in_flight[connection] = (call, sock)
            if not self._has_watchdog:
                # A socket's timeout applies to each read, so a slow answer could outlast the deadline.
                self._has_watchdog = True
                repeat(self._abort_calls, 0.1)

    def _abort_calls(self) -> bool:
        with self._changed:
            for call, sock in self._in_flight.values():
                if call.time_left() <= 0 or (self.is_retired and call.can_move()):
                    with suppress(OSError):
                        # SSLSocket.shutdown would drop the TLS state that the caller's thread is using.
                        socket.socket.shutdown(sock, socket.SHUT_RDWR)
            return bool(self._in_flight) or not self.is_retired

    def retire(self) -> None:
        with self._changed:
            self.is_retired = True
            self._node.close()
            self._abort_calls()
            self._changed.notify_all()


class _Connection(HTTPConnection):
    """Connects to the addresses of its pool, and reports the moment from which a request counts as sent."""

    def connect(self) -> None:
        with ExitStack() as self._while_connecting:
            super().connect()

    def _new_conn(self) -> socket.socket:
        pool, _ = _attempt.get()
        *others, last = pool.shuffled_addresses()
        for address in others:
            with suppress(OSError):
                return self._connect_to(address)
        return self._connect_to(last)

    def _connect_to(self, address: str) -> socket.socket:
        pool, call = _attempt.get()
        sock = self._while_connecting.enter_context(
            socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)
        )
        pool.register(self, call, sock, is_sending=False)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        sock.settimeout(_CONNECT_TIMEOUT)
        sock.connect((address, self.port))
        sock.settimeout(max(call.time_left(), 0.001))
        # TLS takes over the socket that it gets. The original can still abort a handshake that hangs.
        return sock.dup()

    def request(self, *args: Any, **kwargs: Any) -> None:
        if self.sock is None:
            self.connect()
        pool, call = _attempt.get()
        pool.register(self, call, self.sock, is_sending=True)
        super().request(*args, **kwargs)


class _TlsConnection(_Connection, HTTPSConnection):
    pass
