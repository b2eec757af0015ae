"""The code that the blocking and the async connection pools share."""

import gzip
import ssl
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable

from elastic_transport import HttpHeaders, TransportError

from ._errors import NoAnswerError, NoAnswerTimeout, NotSentError, NotSentTimeout, NotSentTlsError
from ._rules.requests import Outcome, Request, RequestKind, Response
from ._settings import Endpoint
from ._source import Meta, Source

CONNECT_TIMEOUT = 2


class Attempt:
    """One request to one address.

    :param may_send: checked just before sending, because the wait for a connection can be long
    """

    def __init__(self, request: Request, source: Source, deadline: float, may_send: Callable[[], bool]) -> None:
        self.request = request
        self.source = source
        self.started_at = time.monotonic()
        self.late_at = (self.started_at + deadline) / 2
        self.is_sent = False
        self.is_aborted = False
        self._deadline = deadline
        self._may_send = may_send

    def time_left(self) -> float:
        return self._deadline - time.monotonic()

    def can_abort(self) -> bool:
        """A write that was sent runs until its deadline, because only its response shows whether it was applied."""
        return self.request.kind.is_read or not self.is_sent or self.time_left() <= 0

    def begin_sending(self) -> None:
        if self.is_aborted or self.time_left() <= 0 or not self._may_send():
            self.is_aborted = True
            raise ConnectionAbortedError("the request was aborted")
        self.is_sent = True

    def error(self, cause: BaseException) -> TransportError:
        reason = f"{type(cause).__name__}: {cause}"
        warning = "" if self.request.kind.is_read else ". The request may have been applied"
        error: TransportError
        if self.time_left() <= 0 and self.is_sent:
            error = NoAnswerTimeout(f"no response before the deadline{warning}")
        elif self.time_left() <= 0:
            error = NotSentTimeout("no connection before the deadline")
        elif self.is_sent:
            error = NoAnswerError(f"the connection broke after the request was sent ({reason}){warning}")
        else:
            error = NotSentTlsError(reason) if isinstance(cause, ssl.SSLError) else NotSentError(reason)
        error.__cause__ = cause
        return error


def next_in_line(waiting: Collection[Attempt]) -> Attempt:
    """Returns the attempt that gets a free connection.

    That is the oldest attempt that has at least half of its timeout left. If there is none, it is the newest.
    With strict FIFO, an overloaded client would send each request just before its deadline, and all would fail.
    """
    now = time.monotonic()
    for attempt in waiting:
        if now < attempt.late_at:
            break
    return attempt


class Pool(ABC):
    """The connections to one address. Requests carry the host of the URL, and TLS verifies that host."""

    def __init__(self, endpoint: Endpoint, ip: str) -> None:
        self._endpoint = endpoint
        self._ip = ip

    @abstractmethod
    async def send(self, attempt: Attempt) -> Outcome: ...

    @abstractmethod
    def abort(self, attempt: Attempt) -> None:
        """Aborts the attempt if that is allowed. May be called from any thread."""

    @abstractmethod
    def close(self) -> None:
        """Closes each connection as soon as it is not in use."""

    async def wait_closed(self) -> None:  # noqa: B027 Blocking connections close at once.
        pass

    def _encode(self, request: Request) -> tuple[str, dict[str, str], bytes | None]:
        target, headers = self._endpoint.url.path_prefix + request.target, self._endpoint.headers | request.headers
        body = request.body or None
        if body and self._endpoint.compress:
            headers, body = headers | {"content-encoding": "gzip"}, gzip.compress(body)
        if self._endpoint.signer and "authorization" not in request.headers:
            target, headers = self._endpoint.signer.sign(request.method, target, headers, body)
        return target, headers, body

    def _response(self, attempt: Attempt, status: int, headers: Iterable[tuple[str, str]], body: bytes) -> Response:
        merged: dict[str, str] = {}
        for name, value in headers:
            merged[name] = f"{merged[name]}, {value}" if name in merged else value
        is_rejection = status == 401 or (status // 100 == 4 and attempt.request.kind is not RequestKind.OTHER)
        duration = time.monotonic() - attempt.started_at
        meta = Meta(status, "1.1", HttpHeaders(merged), duration, self._endpoint.url, attempt.source, is_rejection)
        return Response(meta, body)
