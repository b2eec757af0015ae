"""The state of a client in one process, and the thread that watches its calls."""

import os
import socket
import sys
import time
import weakref
from functools import partial

from . import _metrics
from ._active import ActiveCluster
from ._clock import clock
from ._errors import NotSentError
from ._pool import Attempt
from ._probe import Probe
from ._rules.retries import RetryBudget
from ._rules.routing import Routing, RoutingByAddress, RoutingByCluster
from ._settings import Settings
from ._side import Address, InFlight, PoolFactory
from ._threads import Threads

WATCH_INTERVAL = 0.05


class Service:
    def __init__(self, settings: Settings, routing: Routing, create_pool: PoolFactory) -> None:
        self.settings = settings
        self.active = ActiveCluster(settings, routing, create_pool)
        self.budget = RetryBudget()
        self.meters = _metrics.Meters(settings.host)
        self.in_flight: dict[Attempt, InFlight] = {}
        self.threads = Threads()
        self.is_closed = False
        self._probe = Probe(settings, self.active, self.in_flight)

    def start(self) -> None:
        self.active.start(self.threads)
        self.threads.repeat(self._watch)
        if self.settings.has_clusters:
            for side in self.active.sides.values():
                self.threads.repeat(partial(self._probe.check_alias, side))

    def _watch(self) -> float:
        if self.is_closed:
            self.active.close()
            self.threads.is_stopped = not self.in_flight
        now = self.active.refresh()
        for side in self.active.sides.values():
            side.fallback_alias.on_awake(now)
        self._start_probes()
        self._abort_attempts()
        if self.settings.has_clusters and not self.is_closed:
            self._report_fallback()
        return WATCH_INTERVAL

    def _start_probes(self) -> None:
        addresses = {address for side in self.active.sides.values() for address in side.addresses}
        for attempt, (address, _, should_move) in self.in_flight.copy().items():
            if should_move:
                address.health.on_waiting(attempt.started_at, time.monotonic())
                addresses.add(address)
        for address in addresses:
            if address.health.needs_probe and not (address.is_being_probed or address.is_retired):
                address.is_being_probed = True
                self.threads.repeat(partial(self._probe.check_address, address))

    def _abort_attempts(self) -> None:
        for attempt, (_, pool, should_move) in self.in_flight.copy().items():
            # A socket's timeout applies to each read, so a slow response could exceed the deadline.
            if attempt.time_left() <= 0 or self.is_closed or (should_move and should_move()):
                pool.abort(attempt)

    def _report_fallback(self) -> None:
        other = self.active.side and self.active.other(self.active.side)
        if other and other.fallback_alias.is_known(clock()):
            _metrics.FALLBACK_AVAILABLE.labels(self.settings.host).set(other.fallback_alias.is_readable(clock()))
        elif not other and not self.active.is_starting():
            _metrics.FALLBACK_AVAILABLE.labels(self.settings.host).set(0)

    def close(self) -> list[Address]:
        """Aborts reads, and lets sent writes finish. Returns the addresses whose connections it closes."""
        self.is_closed = True
        retired = self.active.close()
        self._abort_attempts()
        return retired


class ServicePerProcess:
    """Starts a service at the first call in each process.

    A forked worker has none of its parent's threads, must not use its sockets, and may find any of its locks held.
    So it inherits only the routing, which has no lock. gevent's monkey patching counts as a new process.
    """

    def __init__(self, settings: Settings, create_pool: PoolFactory) -> None:
        self.settings = settings
        self._create_pool = create_pool
        self._routing = (RoutingByCluster if settings.has_clusters else RoutingByAddress)(settings.stale_dns_window)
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
        process = (os.getpid(), socket.socket)
        created = Service(self.settings, self._routing, self._create_pool)
        # If several threads race, one wins. This avoids a lock, which a fork could leave held.
        if (service := self._services.setdefault(process, created)) is created:
            for earlier in self._services.keys() - {process}:
                self._inherited.append(self._services.pop(earlier))
                self._inherited[-1].is_closed = True
            service.start()
        return service

    def after_call(self) -> None:
        """Stops the background threads in the parent process of uWSGI.

        uWSGI forks its workers without notifying Python, and a thread that runs at that moment can block them forever.
        """
        is_parent = getattr(sys.modules.get("uwsgi"), "worker_id", lambda: None)() == 0
        if is_parent and (service := self._services.pop((os.getpid(), socket.socket), None)):
            service.close()
            service.threads.join()

    def close(self) -> list[Address]:
        self._is_closed = True
        return service.close() if (service := self.running()) else []


def _abandon(services: dict[tuple[int, type], Service]) -> None:
    """The garbage collector may call this while its thread holds a lock, so the service's own thread does the rest."""
    for service in services.values():
        service.is_closed = True
