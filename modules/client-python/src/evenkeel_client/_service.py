"""The state of a client in one process, and its background work: probes, checks of the mark, and aborts."""

import logging
import os
import socket
import time
import weakref
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from . import _metrics
from ._active import ActiveCluster
from ._clock import clock
from ._errors import NotSentError
from ._pool import Attempt, Pool, Request
from ._rules.health import State
from ._rules.requests import Outcome, RequestKind, Response, is_failure
from ._rules.retries import RetryBudget
from ._rules.routing import ClusterRouting, NameRouting, Routing
from ._settings import Settings
from ._side import Address, PoolFactory, Side
from ._threads import Threads

_log = logging.getLogger("evenkeel_client")
WATCH_INTERVAL = 0.1
PROBE_INTERVAL = 0.5
MARK_INTERVAL = 1.0


class InFlight(NamedTuple):
    address: Address
    pool: Pool
    should_move: Callable[[], bool] | None
    """None for a probe or a check of the mark."""


class Service:
    def __init__(self, settings: Settings, routing: Routing, create_pool: PoolFactory) -> None:
        self.settings = settings
        self.active = ActiveCluster(settings, routing, create_pool)
        self.budget = RetryBudget()
        self.meters = _metrics.Meters(settings.host)
        self.in_flight: dict[Attempt, InFlight] = {}
        self.threads = Threads()
        self.is_closed = False
        self._refused_logins: set[Side] = set()

    def start(self) -> None:
        self.active.start(self.threads)
        self.threads.repeat(self._watch)
        if self.settings.has_clusters:
            for side in self.active.sides.values():
                self.threads.repeat(partial(self._check_mark, side))

    def record(self, address: Address, outcome: Outcome) -> None:
        """Learns from the outcome of a call or a probe."""
        if isinstance(outcome, Response):
            address.health.on_response(outcome.meta.duration)
        if failed := is_failure(outcome):
            address.health.suspect()
        if address.side is self.active.side and not address.is_retired:
            self.active.routing.on_active_outcome(is_answer=not failed)

    def _watch(self) -> float:
        if self.is_closed and not self.in_flight:
            self.active.close()
            self.threads.is_stopped = True
        self.active.refresh()
        addresses = {address for side in self.active.sides.values() for address in side.addresses}
        for attempt, (address, _, should_move) in self.in_flight.copy().items():
            if should_move:
                address.health.on_waiting(attempt.started_at, time.monotonic())
                addresses.add(address)
        for address in addresses:
            if address.health.needs_probe and not (address.is_being_probed or address.is_retired):
                address.is_being_probed = True
                self.threads.repeat(partial(self._probe, address))
        self._abort_attempts()
        if self.settings.has_clusters and not self.is_closed:
            self._report_fallback()
        return WATCH_INTERVAL

    def _abort_attempts(self) -> None:
        for attempt, (_, pool, should_move) in self.in_flight.copy().items():
            # A socket's timeout applies to each read, so a slow answer could outlast the deadline.
            if attempt.time_left() <= 0 or self.is_closed or (should_move and should_move()):
                pool.abort(attempt)

    def _report_fallback(self) -> None:
        other = self.active.side and self.active.other(self.active.side)
        if other and other.mark.is_known(clock()):
            _metrics.FALLBACK_AVAILABLE.labels(self.settings.host).set(other.mark.is_readable(clock()))
        elif not other and not self.active.is_starting():
            _metrics.FALLBACK_AVAILABLE.labels(self.settings.host).set(0)

    def _probe(self, address: Address) -> float | None:
        health, before = address.health, address.health.state
        health.on_probe_sent(time.monotonic())
        outcome = self._count(address, self.settings.probe_index, health.probe_timeout)
        if address.is_retired or self.is_closed:
            return None
        self.record(address, outcome)
        (health.on_probe_failed if is_failure(outcome) else health.on_probe_passed)(time.monotonic())
        if health.state is State.DOWN and before is not State.DOWN:
            reason = outcome.meta.status if isinstance(outcome, Response) else outcome
            _log.warning("%s at %s is down: %s", address.side.endpoint.url.host, address.ip, reason)
            self._abort_attempts()
        elif health.state is State.UP and before is not State.UP:
            _log.info("%s at %s is up again", address.side.endpoint.url.host, address.ip)
        if health.state is State.UP and health.needs_probe:
            return 0 if is_failure(outcome) else WATCH_INTERVAL
        if health.needs_probe and address in address.side.addresses:
            return PROBE_INTERVAL
        address.is_being_probed = False
        return None

    def _check_mark(self, side: Side) -> float:
        if not side.addresses and not self.active.is_fresh():
            return 0.01
        alias = f"evenkeel-readable-{self.settings.service}"
        started_at = sent_at = clock()
        outcome: Outcome = NotSentError("no address")
        for address in sorted(side.addresses, key=lambda it: it.health.state):
            sent_at = clock()
            outcome = self._count(address, alias, MARK_INTERVAL + address.health.probe_timeout)
            if isinstance(outcome, Response):
                address.health.on_response(outcome.meta.duration)
            if not is_failure(outcome):
                break
            address.health.suspect()
        side.mark.on_check(outcome, sent_at, clock())
        if isinstance(outcome, Response) and outcome.meta.status in (401, 403) and side not in self._refused_logins:
            self._refused_logins.add(side)
            _log.warning(
                "searches cannot fall back to %s: it answered %d for %s. Check the login, and give its role read on "
                "evenkeel-readable-* and %s",
                *(side.name, outcome.meta.status, alias, self.settings.probe_index),
            )
        return max(0, started_at + MARK_INTERVAL - clock())

    def _count(self, address: Address, index: str, timeout: float) -> Outcome:
        request = Request(RequestKind.SEARCH, "GET", f"/{index}/_count", {"accept": "application/json"})
        attempt = Attempt(request, address.side.source, time.monotonic() + timeout, lambda: not self.is_closed)
        self.in_flight[attempt] = InFlight(address, address.probe_pool, None)
        try:
            return address.probe_pool.exchange(attempt)
        finally:
            del self.in_flight[attempt]

    def close(self) -> list[Address]:
        """Aborts reads, and lets sent writes finish. Returns the addresses whose connections it closes."""
        self.is_closed = True
        self._abort_attempts()
        return self.active.close()


class ServicePerProcess:
    """Starts a service at the first call in each process.

    A forked worker has none of its parent's threads, must not use its sockets, and may find any of its locks held.
    So it inherits only the routing, which has no lock. gevent's monkey patching counts as a new process.
    """

    def __init__(self, settings: Settings, create_pool: PoolFactory) -> None:
        self.settings = settings
        self._create_pool = create_pool
        self._routing = (ClusterRouting if settings.has_clusters else NameRouting)(settings.stale_dns_window)
        self._services: dict[tuple[int, type], Service] = {}
        # The garbage collector would close their connections, which in asyncio also affects the parent.
        self._inherited: list[Service] = []
        self._is_closed = False
        _metrics.Meters(settings.host)
        weakref.finalize(self, _abandon, self._services).atexit = False

    def running(self) -> Service | None:
        return self._services.get((os.getpid(), socket.socket))

    def get(self) -> Service:
        return self.running() or self._start()

    def _start(self) -> Service:
        if self._is_closed:
            raise NotSentError("the client was closed")
        for endpoint in self.settings.endpoints.values():
            endpoint.prepare_tls()
        process = (os.getpid(), socket.socket)
        created = Service(self.settings, self._routing, self._create_pool)
        # Of several threads, one wins. That needs no lock, which a fork could leave held.
        if (service := self._services.setdefault(process, created)) is created:
            for earlier in self._services.keys() - {process}:
                self._inherited.append(self._services.pop(earlier))
                self._inherited[-1].is_closed = True
            service.start()
        return service

    def close(self) -> list[Address]:
        self._is_closed = True
        return service.close() if (service := self.running()) else []


def _abandon(services: dict[tuple[int, type], Service]) -> None:
    """The garbage collector may call this while its thread holds a lock, so the service's own thread does the rest."""
    for service in services.values():
        service.is_closed = True
