"""What the answers from DNS mean."""

import math
from abc import ABC, abstractmethod
from collections.abc import Iterable
from enum import Enum, auto

# A load balancer rotates its addresses, and the answers for two names are cached for different times.
REMEMBER_ADDRESSES_FOR = 300
_MAX_PAUSE = 1.5
_WAIT_FOR_DNS = 2


class Answer(Enum):
    SAME_CLUSTER = auto()
    OTHER_CLUSTER = auto()
    STALE = auto()
    UNCLEAR = auto()
    """The addresses belong to both clusters, or to none."""


class Routing(ABC):
    """Decides which cluster is active. For a while after a switch, DNS cannot lead back."""

    def __init__(self, stale_dns_window: float) -> None:
        self.active: str | None = None
        self.addresses: dict[str | None, frozenset[str]] = {}
        """The latest addresses of each cluster. The one cluster of a client without ``clusters`` is None."""
        self.switches = 0
        self._window = stale_dns_window
        self._avoided_until: dict[str, float] = {}
        self._has_answered = self._has_failed = False

    @abstractmethod
    def on_service_addresses(self, addresses: frozenset[str], now: float) -> Answer: ...

    def on_active_outcome(self, *, is_answer: bool) -> None:
        self._has_answered |= is_answer
        self._has_failed |= not is_answer

    def _switch(self, left: Iterable[str], entered: Iterable[str], now: float) -> Answer:
        avoided = {key: until for key, until in self._avoided_until.items() if now < until}
        # If the cluster has only failed since the last switch, that switch probably followed the stale answer.
        if not avoided.keys().isdisjoint(entered) and (self._has_answered or not self._has_failed):
            return Answer.STALE
        avoided |= dict.fromkeys(left, now + self._window)
        self._avoided_until = {key: until for key, until in avoided.items() if key not in entered}
        self._has_answered = self._has_failed = False
        self.switches += 1
        return Answer.OTHER_CLUSTER


class RoutingByAddress(Routing):
    """Knows only the service's name, so it takes new addresses for another cluster."""

    # Identifies the cluster. With the latest answer instead, A, then A and B, then B would never be a switch.
    _first: frozenset[str] = frozenset()

    def on_service_addresses(self, addresses: frozenset[str], now: float) -> Answer:
        self._first = self._first or addresses
        answer = Answer.SAME_CLUSTER
        if self._first.isdisjoint(addresses):
            if (answer := self._switch(self.addresses[None] - addresses, addresses, now)) is Answer.STALE:
                return answer
            self._first = addresses
        self.addresses[None] = addresses
        return answer


class RoutingByCluster(Routing):
    """Compares the addresses of the service's name with the recent ones of each cluster."""

    def __init__(self, stale_dns_window: float) -> None:
        super().__init__(stale_dns_window)
        self._seen_at: dict[tuple[str, str], float] = {}

    def on_cluster_addresses(self, cluster: str, addresses: frozenset[str], now: float) -> None:
        self.addresses[cluster] = addresses
        self._seen_at = {
            (owner, address): at
            for (owner, address), at in self._seen_at.items()
            # An address that one load balancer gave up may now belong to the other.
            if address in self.addresses[owner] or (now - at < REMEMBER_ADDRESSES_FOR and address not in addresses)
        } | {(cluster, address): now for address in addresses}

    def on_service_addresses(self, addresses: frozenset[str], now: float) -> Answer:
        matches = {cluster for cluster, address in self._seen_at if address in addresses}
        if len(matches) != 1:
            return Answer.UNCLEAR
        [match] = matches
        answer = Answer.SAME_CLUSTER
        if self.active not in (None, match):
            if (answer := self._switch([self.active], matches, now)) is Answer.STALE:
                return answer
        self.active = match
        return answer


class DnsAge:
    """Whether the answers from DNS are recent. A process that is new, forked or was frozen needs new ones.

    A lookup that fails counts too, and so does one that hangs, because the last addresses then stay.
    """

    def __init__(self, hosts: Iterable[str]) -> None:
        self._hosts = frozenset(hosts)
        self._pending = self._hosts
        self._awake_since = self._awake_at = -math.inf

    def on_awake(self, now: float) -> None:
        if now - self._awake_at >= _MAX_PAUSE:
            self._awake_since = now
            self._pending = self._hosts
        self._awake_at = now

    def on_lookup(self, host: str, started_at: float) -> None:
        if started_at >= self._awake_since:
            self._pending -= {host}

    def is_fresh(self, now: float) -> bool:
        if now - self._awake_at >= _MAX_PAUSE:
            return False
        return not self._pending or now - self._awake_since >= _WAIT_FOR_DNS
