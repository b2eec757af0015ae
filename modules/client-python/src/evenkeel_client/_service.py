"""What the blocking and the async client share: following the name, and the course of a call."""

import logging
import os
import random
import socket
import threading
import time
import uuid
import weakref
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from elastic_transport import ConnectionTimeout, HttpHeaders, NodeConfig, TlsError, TransportError
from elastic_transport.client_utils import DEFAULT

from . import _metrics
from ._cache import AGE_HEADER, StaleAnswers, cache_key
from ._rules import Answer, CircuitBreaker, NotSentError, Outcome, RequestKind, Response, RetryBudget, Routing

_log = logging.getLogger("evenkeel_client")
_NO_DEADLINE = 7 * 24 * 3600
LOOKUP_INTERVAL = 0.5
INACTIVE = "the cluster is no longer active"

Resolver = Callable[[str], Iterable[str]]


def system_resolver(host: str) -> list[str]:
    return [str(address[0]) for *_, address in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)]


def repeat(step: Callable[[], bool], interval: float) -> None:
    """Calls a method on a background thread until it returns False, or its object is garbage."""
    reference = weakref.WeakMethod(step)

    def run() -> None:
        while (method := reference()) and method():
            del method
            time.sleep(interval)

    threading.Thread(target=run, name="evenkeel-client", daemon=True).start()


@dataclass(frozen=True)
class Settings:
    deadline: float
    stale_answers: StaleAnswers | None
    stale_dns_window: float
    resolver: Resolver


class Pool(ABC):
    """The connections to one cluster. Requests carry the service's name, so TLS verifies that name on every cluster."""

    def __init__(self) -> None:
        self.addresses: frozenset[str] = frozenset()
        self.breaker = CircuitBreaker()
        self.is_retired = False

    def shuffled_addresses(self) -> list[str]:
        addresses = list(self.addresses)
        random.shuffle(addresses)
        return addresses

    @abstractmethod
    def retire(self) -> None:
        """Sends nothing more, and aborts reads. Sent writes may finish: only their answer shows what happened."""


P = TypeVar("P", bound=Pool)


class Service(Generic[P]):
    """Keeps a pool of connections to the active cluster, and replaces it at a switch."""

    def __init__(self, config: NodeConfig, settings: Settings, create_pool: Callable[[NodeConfig], P]) -> None:
        self.config = config
        self.settings = settings
        self.pool = create_pool(config)
        self.budget = RetryBudget()
        self.first_lookup = threading.Event()
        self.is_closed = False
        # Stands for this client's service and certificate in a cache that several clients share.
        self.identity = uuid.uuid4().hex
        self.calls = {outcome: _metrics.CALLS.labels(config.host, outcome) for outcome in ("ok", "stale", "error")}
        self.retries = _metrics.RETRIES.labels(config.host)
        self._switches = _metrics.SWITCHES.labels(config.host)
        self._create_pool = create_pool
        self._routing = Routing(settings.stale_dns_window)
        self._is_dns_failing = False
        self._start_lock = threading.Lock()
        self._pid: int | None = None

    def start_in_this_process(self) -> None:
        """A forked worker, as in Gunicorn or Celery, inherits no threads and must not use its parent's sockets."""
        if self._pid == os.getpid():
            return
        with self._start_lock:
            if self._pid != os.getpid():
                if self._pid is not None:
                    self._replace_pool(self.pool.addresses)
                self._pid = os.getpid()
                repeat(self._refresh, LOOKUP_INTERVAL)

    def _refresh(self) -> bool:
        if self.is_closed:
            return False
        try:
            self._follow(frozenset(self.settings.resolver(self.config.host)))
            self._is_dns_failing = False
        except Exception as error:  # The application's own resolver may raise anything.
            if not self._is_dns_failing:
                _log.warning("failed to resolve %s, keeping the last addresses: %s", self.config.host, error)
            self._is_dns_failing = True
        self.first_lookup.set()
        return True

    def _follow(self, addresses: frozenset[str]) -> None:
        if not addresses:
            raise OSError("no address")
        match self._routing.on_addresses(addresses, time.monotonic()):
            case Answer.SAME_CLUSTER:
                self.pool.addresses = addresses
            case Answer.STALE:
                _log.debug("ignored a stale DNS answer: %s", sorted(addresses))
            case Answer.OTHER_CLUSTER:
                old = self.pool
                self._replace_pool(addresses)
                self._switches.inc()
                old.retire()
                _log.info("switched %s to %s", self.config.host, sorted(addresses))

    def _replace_pool(self, addresses: frozenset[str]) -> None:
        pool = self._create_pool(self.config)
        pool.addresses = addresses
        self.pool = pool

    def close(self) -> None:
        self.is_closed = True
        self.first_lookup.set()
        self.pool.retire()


class Call:
    """Attempts on the active cluster until the deadline, then a stale answer if there is one."""

    def __init__(
        self,
        service: Service[Any],
        method: str,
        target: str,
        body: bytes | None,
        headers: HttpHeaders | None,
        timeout: Any,
    ) -> None:
        self.request = (method, target, body, headers)
        self.kind = RequestKind.of(method, target)
        self.is_sent = False
        self._service = service
        self._attempts = 0
        self._start = time.monotonic()
        self._limit: float = service.settings.deadline if timeout is DEFAULT else timeout or _NO_DEADLINE
        service.start_in_this_process()
        service.budget.on_call()

    def time_left(self) -> float:
        return self._start + self._limit - time.monotonic()

    def can_move(self) -> bool:
        return self.kind.is_read or not self.is_sent

    def begin_attempt(self, pool: Pool) -> NotSentError | None:
        """Returns an error if the request must not be sent."""
        if self._service.is_closed:
            raise NotSentError("the client was closed")
        self._attempts += 1
        self.is_sent = False
        if not pool.addresses:
            return NotSentError(f"{self._service.config.host} has no address")
        if not pool.breaker.acquire(time.monotonic(), self._start + self._limit):
            return NotSentError("the last 10 requests got no answer")
        return None

    def end_attempt(self, pool: Pool, outcome: Outcome) -> Outcome:
        """Returns the outcome, with an error that says whether the request may have been applied."""
        pool.breaker.report(isinstance(outcome, Response), time.monotonic())
        if isinstance(outcome, Response):
            return outcome
        if self.time_left() <= 0:
            warning = "" if self.can_move() else ". The request may have been applied"
            return ConnectionTimeout(f"no answer within {self._limit} s{warning}", errors=outcome.errors)
        if self.is_sent or (isinstance(outcome, TlsError) and not pool.is_retired):
            return outcome
        return NotSentError(outcome.message, errors=outcome.errors)

    def pause_after(self, pool: Pool, outcome: Outcome) -> float | None:
        """Returns the seconds before the next attempt, or None if the call must end."""
        if not self.kind.can_repeat_after(outcome) or self.time_left() <= 0:
            return None
        # After a switch, the new cluster has not seen this call, so it needs no protection from it.
        pause: float | None = 0
        if not pool.is_retired:
            retry_after = outcome.meta.headers.get("retry-after") if isinstance(outcome, Response) else None
            pause = self._service.budget.acquire(self._attempts, retry_after or "", self.time_left(), time.time())
        if pause is not None:
            self._service.retries.inc()
        return pause

    def finish(self, outcome: Outcome) -> Response:
        cache = self._service.settings.stale_answers
        if cache and self.kind is RequestKind.SEARCH:
            _, target, body, headers = self.request
            outcome = cache._store_or_serve(cache_key(self._service.identity, target, headers or {}, body), outcome)
        self._service.calls[_label(outcome)].observe(time.monotonic() - self._start)
        if isinstance(outcome, TransportError):
            raise outcome
        return outcome


def _label(outcome: Outcome) -> str:
    """A refused login is an error, because a standby that lacks a user is an outage for that application."""
    if isinstance(outcome, TransportError) or outcome.meta.status >= 500 or outcome.meta.status in (401, 403, 429):
        return "error"
    return "stale" if AGE_HEADER in outcome.meta.headers else "ok"
