"""The client's own requests: the health probe of an address, and the check of a cluster's fallback alias."""

import logging
import time

from ._active import ActiveCluster
from ._clock import clock
from ._errors import NotSentError
from ._pool import Attempt
from ._rules.answers import Verdict
from ._rules.health import State
from ._rules.requests import Outcome, Request, RequestKind, Response, is_failure, is_slow, judge_search
from ._settings import Settings
from ._side import Address, InFlight, Side

_log = logging.getLogger("evenkeel_client")
PROBE_INTERVAL = 0.5
ALIAS_INTERVAL = 1.0
ALIAS_TIMEOUT = 3.0


class Probe:
    """Each public method is a step for a background thread, and returns the delay before the next step."""

    def __init__(self, settings: Settings, active: ActiveCluster, in_flight: dict[Attempt, InFlight]) -> None:
        self._index = settings.probe_index
        self._alias = f"evenkeel-readable-{settings.service}"
        self._alias_check = f"/{self._alias}/_count?q=evenkeel_fallback:%22{settings.service}%22"
        self._active = active
        self._in_flight = in_flight
        self._rejected_by: set[Side] = set()

    def check_address(self, address: Address) -> float | None:
        health, before = address.health, address.health.state
        health.on_probe_sent(time.monotonic())
        outcome = self._count(address, f"/{self._index}/_count", health.probe_timeout)
        if address.is_retired:
            return None
        self._active.on_outcome(address, outcome)
        has_passed = self._has_passed(address, outcome)
        (health.on_probe_passed if has_passed else health.on_probe_failed)(time.monotonic())
        _log_change(address, before, outcome)
        if health.state is State.UP and not has_passed:
            return 0
        if health.state is not State.UP and address in address.side.addresses:
            return PROBE_INTERVAL
        address.is_being_probed = False
        return None

    def _has_passed(self, address: Address, outcome: Outcome) -> bool:
        """While searches can fall back to the other cluster, an address recovers only with a complete response.

        Otherwise any response is enough, so that a client still uses all addresses if the canary index (the index that
        it probes) is missing or it lacks the privilege to read it.
        """
        other = self._active.other(address.side)
        if not (other and other.fallback_alias.is_readable(clock())):
            return not is_failure(outcome)
        return judge_search(outcome) <= (Verdict.REFUSED if address.health.state is State.UP else Verdict.COMPLETE)

    def check_alias(self, side: Side) -> float:
        if not side.addresses and not self._active.is_fresh():
            return 0.01
        started_at = sent_at = clock()
        side.fallback_alias.on_awake(started_at)
        outcome: Outcome = NotSentError("no address")
        for address in sorted(side.addresses, key=lambda it: it.health.state):
            sent_at = clock()
            latest = self._count(address, self._alias_check, ALIAS_TIMEOUT)
            # If one address is slow and another is dead, the cluster counts as slow.
            outcome = outcome if is_failure(latest) and is_slow(outcome) else latest
            if judge_search(latest) is Verdict.FAILED:
                address.health.suspect()
            if not is_failure(latest):
                break
        other, had_expired = self._active.other(side), side.fallback_alias.has_expired
        is_other_down = other is not None and other.state_for(RequestKind.SEARCH) is not State.UP
        side.fallback_alias.on_check(outcome, sent_at, clock(), is_other_down=is_other_down)
        if side.fallback_alias.has_expired and not had_expired:
            _log.warning(
                "searches cannot fall back to %s, whose fallback alias has expired. Check that Evenkeel is running",
                side.name,
            )
        if isinstance(outcome, Response) and outcome.meta.status in (401, 403) and side not in self._rejected_by:
            self._rejected_by.add(side)
            _log.warning(
                "searches cannot fall back to %s, which returned %d. Check credentials and read access to %s and %s",
                side.name,
                outcome.meta.status,
                self._alias,
                self._index,
            )
        return max(0, started_at + ALIAS_INTERVAL - clock())

    def _count(self, address: Address, target: str, timeout: float) -> Outcome:
        request = Request(RequestKind.SEARCH, "GET", target, {"accept": "application/json"})
        attempt = Attempt(request, address.side.source, time.monotonic() + timeout, lambda: not address.is_retired)
        self._in_flight[attempt] = InFlight(address, address.probe_pool, None)
        try:
            outcome = address.probe_pool.exchange(attempt)
        finally:
            del self._in_flight[attempt]
        if isinstance(outcome, Response):
            address.health.on_round_trip(outcome.meta.duration)
        return outcome


def _log_change(address: Address, before: State, outcome: Outcome) -> None:
    cluster, state = address.side.name or address.side.endpoint.url.host, address.health.state
    if before is State.UP and state is State.DOWN:
        reason = outcome.meta.status if isinstance(outcome, Response) else outcome
        _log.warning("%s at %s is down, its probe failed twice: %s", cluster, address.ip, reason)
    elif before is not State.UP and state is State.UP:
        _log.info("%s at %s is up again", cluster, address.ip)
