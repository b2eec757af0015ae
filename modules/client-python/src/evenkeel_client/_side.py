"""A cluster and its addresses, as one process sees them."""

import random
from collections.abc import Callable, Container
from typing import NamedTuple

from ._blocking import BlockingPool
from ._pool import Pool
from ._rules.fallback_alias import FallbackAliasState
from ._rules.health import AddressHealth, State
from ._rules.requests import RequestKind
from ._rules.routing import REMEMBER_ADDRESSES_FOR
from ._settings import Endpoint
from ._source import Source

PoolFactory = Callable[[Endpoint, str], Pool]


class Address:
    def __init__(self, side: "Side", ip: str, pool: Pool) -> None:
        self.side = side
        self.ip = ip
        self.pool = pool
        self.probe_pool = BlockingPool(side.endpoint, ip)
        """For probes and checks of the fallback alias, which must not wait behind calls."""
        self.health = AddressHealth()
        self.is_being_probed = False
        self.is_retired = False

    def retire(self) -> None:
        self.is_retired = True
        self.pool.close()
        self.probe_pool.close()


class InFlight(NamedTuple):
    address: Address
    pool: Pool
    should_move: Callable[[], bool] | None
    """None for a probe or a check of the fallback alias."""


class Side:
    def __init__(self, name: str | None, endpoint: Endpoint, create_pool: PoolFactory) -> None:
        self.name = name
        self.endpoint = endpoint
        self.source = Source(name)
        self.fallback_alias = FallbackAliasState()
        self.addresses: tuple[Address, ...] = ()
        self._create_pool = create_pool
        # DNS may rotate through several addresses. Their connections and health state are kept across rotations.
        self._recent: dict[str, tuple[Address, float]] = {}

    def state_for(self, kind: RequestKind) -> State:
        """Returns the state of the cluster's healthiest address."""
        return min((address.health.state_for(kind) for address in self.addresses), default=State.DOWN)

    def choose(self, kind: RequestKind, failed: Container[Address]) -> Address | None:
        """Returns one of the healthiest addresses, and among them one that has not failed this call."""
        addresses = self.addresses
        if len(addresses) == 1:
            return addresses[0]
        return min(
            addresses,
            key=lambda it: (it.health.state_for(kind), it in failed, it.health.state, random.random()),
            default=None,
        )

    def is_silent(self, duration: float, now: float) -> bool:
        return all(address.health.silence(now) >= duration for address in self.addresses)

    def update(self, ips: frozenset[str], now: float) -> None:
        for ip in ips:
            known = self._recent.get(ip)
            self._recent[ip] = (known[0] if known else Address(self, ip, self._create_pool(self.endpoint, ip)), now)
        self.addresses = tuple(self._recent[ip][0] for ip in ips)
        for ip in [ip for ip, (_, seen_at) in self._recent.items() if now - seen_at > REMEMBER_ADDRESSES_FOR]:
            self._recent.pop(ip)[0].retire()

    def retire_addresses(self) -> list[Address]:
        """Closes the connections. The next update starts again with new ones."""
        retired = [address for address, _ in self._recent.values()]
        self._recent = {}
        for address in retired:
            address.retire()
        return retired
