"""When to repeat a request, when to stop sending, and when to switch. No I/O: time is an argument."""

import random
import re
import threading
from email.utils import parsedate_to_datetime
from enum import Enum, auto
from typing import NamedTuple

import elastic_transport
from elastic_transport import ApiResponseMeta, TransportError


class NotSentError(elastic_transport.ConnectionError):
    """The request did not reach Elasticsearch. It is safe to repeat, even if it is a write."""

    def __str__(self) -> str:
        return f"the request was not sent: {self.message}"


class Response(NamedTuple):
    meta: ApiResponseMeta
    body: bytes


Outcome = Response | TransportError


def is_unavailable(outcome: Outcome) -> bool:
    return isinstance(outcome, TransportError) or outcome.meta.status in (429, 502, 503, 504)


_INDEX = "(/_all|/[^_/][^/]*)?"
_SEARCHES = re.compile(_INDEX + "/(_search|_search/template|_count)")
_READS = re.compile(_INDEX + "/(_msearch|_msearch/template|_mget|_field_caps)")
_DOCUMENTS = re.compile(_INDEX + "/(_bulk|_doc|(_doc|_create|_update)/[^/]+)")


class RequestKind(Enum):
    SEARCH = auto()
    """A read whose answer may be cached."""
    READ = auto()
    DOCUMENT_WRITE = auto()
    """A write of which Elasticsearch has applied nothing if it answers 429."""
    OTHER = auto()
    """An update by query can answer 429 halfway, and a repeated scroll skips a page."""

    @classmethod
    def of(cls, method: str, target: str) -> "RequestKind":
        path, _, query = target.partition("?")
        if path.startswith("/_search/scroll") or "&scroll=" in "&" + query:
            return cls.OTHER
        if _SEARCHES.fullmatch(path):
            return cls.SEARCH
        if method in ("GET", "HEAD") or _READS.fullmatch(path):
            return cls.READ
        return cls.DOCUMENT_WRITE if _DOCUMENTS.fullmatch(path) else cls.OTHER

    @property
    def is_read(self) -> bool:
        return self in (RequestKind.SEARCH, RequestKind.READ)

    def can_repeat_after(self, outcome: Outcome) -> bool:
        if self.is_read:
            return is_unavailable(outcome)
        if isinstance(outcome, Response):
            return self is RequestKind.DOCUMENT_WRITE and outcome.meta.status == 429
        return isinstance(outcome, NotSentError)


class RetryBudget:
    """Decides how long a retry waits. Retries add at most 10 % to the load, after a reserve of 10."""

    _MAX_ATTEMPTS = 3
    _CALLS_PER_RETRY = 10
    _RESERVE = 10 * _CALLS_PER_RETRY

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._tokens = self._RESERVE

    def on_call(self) -> None:
        with self._lock:
            self._tokens = min(self._RESERVE, self._tokens + 1)

    def acquire(self, attempts: int, retry_after: str, time_left: float, unix_time: float) -> float | None:
        """Returns the seconds before the next attempt, or None if the call must end."""
        pause = _parse_retry_after(retry_after, unix_time) + random.uniform(0.05, 0.15) * 2.0 ** (attempts - 1)
        with self._lock:
            if attempts >= self._MAX_ATTEMPTS or pause >= time_left or self._tokens < self._CALLS_PER_RETRY:
                return None
            self._tokens -= self._CALLS_PER_RETRY
        return pause


def _parse_retry_after(header: str, unix_time: float) -> float:
    try:
        return float(header) if header.isdigit() else max(0, parsedate_to_datetime(header).timestamp() - unix_time)
    except ValueError:
        return 0


class CircuitBreaker:
    """After 10 requests in a row without an answer, it allows one at a time, 1 s after the last failure.

    Only missing answers count. Otherwise the 503 of one red index would stop the calls to all others.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._failures = 0
        self._next_trial = 0.0

    def acquire(self, now: float, deadline: float) -> bool:
        with self._lock:
            if self._failures < 10:
                return True
            if now < self._next_trial:
                return False
            # A trial that is cancelled never reports, and may have had no deadline.
            self._next_trial = min(deadline, now + 10)
            return True

    def report(self, is_answered: bool, now: float) -> None:
        with self._lock:
            self._failures = 0 if is_answered else self._failures + 1
            self._next_trial = now + 1


class Answer(Enum):
    SAME_CLUSTER = auto()
    OTHER_CLUSTER = auto()
    STALE = auto()


class Routing:
    """Decides what the addresses in a DNS answer mean."""

    def __init__(self, stale_dns_window: float) -> None:
        self._window = stale_dns_window
        self._avoided_until: dict[str, float] = {}
        # Identifies the cluster. With the latest answer instead, A, then A and B, then B would never be a switch.
        self._first: frozenset[str] = frozenset()
        self._latest: frozenset[str] = frozenset()

    def on_addresses(self, addresses: frozenset[str], now: float) -> Answer:
        self._first = self._first or addresses
        if self._first & addresses:
            self._latest = addresses
            return Answer.SAME_CLUSTER
        self._avoided_until = {address: until for address, until in self._avoided_until.items() if now < until}
        if not addresses.isdisjoint(self._avoided_until):
            return Answer.STALE
        self._avoided_until |= dict.fromkeys(self._latest - addresses, now + self._window)
        self._first = self._latest = addresses
        return Answer.OTHER_CLUSTER
