"""The logic of one call, shared by both clients. In the blocking client, its awaits block and never suspend."""

import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial

from elastic_transport import TransportError

from ._cache import cache_key
from ._clock import clock
from ._errors import ClusterSwitchedError, NotSentError, WriteBlockedError
from ._pool import Attempt
from ._rules.answers import Verdict, with_foreign_terms
from ._rules.blocks import find_block
from ._rules.health import State
from ._rules.requests import Outcome, Request, RequestKind, Response, is_failure
from ._service import Service
from ._side import Address, InFlight, Side
from ._source import Meta, Source

# Calls poll while they wait for DNS or for the first check of the fallback alias, because polling works the same with
# threads, greenlets and tasks.
_POLL_INTERVAL = 0.005
# The time between two attempts of a blocked write. The client looks up DNS at the same interval.
_BLOCKED_PAUSE = 0.5


@dataclass
class Pin:
    switches: int | None
    """The switch count when the client was pinned. If it was unknown at that time, the first call sets it."""


class Call:
    """One call. It tries the active cluster, then the passive cluster once, and then the stale cache."""

    def __init__(
        self,
        service: Service,
        request: Request,
        timeout: float,
        pin: Pin | None,
        sleep: Callable[[float], Awaitable[None]],
    ) -> None:
        self._service = service
        self._active = service.active
        self._request = request
        self._kind = request.kind
        self._pin = pin
        self._sleep = sleep
        self._start = time.monotonic()
        self._deadline = self._start + timeout
        self._attempts = 0
        self._failed: list[Address] = []
        may_move = request.kind.is_search or request.kind is RequestKind.METADATA
        may_move |= request.kind is RequestKind.GET and service.settings.gets_fall_back
        self._may_fall_back = may_move and not pin and service.settings.has_clusters
        self._first_error: Outcome | None = None
        """The failure of the active cluster that made this search fall back."""
        self._cache = service.settings.stale_answers if request.kind is RequestKind.SEARCH and not pin else None
        self._key = b""
        if self._cache:
            self._key = cache_key(service.settings.identity, request.target, request.headers, request.body)

    async def run(self) -> Response:
        self._service.budget.on_call()
        try:
            outcome = await self._attempt_until_done()
        except (NotSentError, ClusterSwitchedError) as error:
            outcome = error
        if self._cache and not self._service.is_closed:
            outcome = self._cache._store_or_serve(self._key, outcome, self._request.judge(outcome))
        outcome = self._request.explain(outcome)
        self._service.meters.calls[_label(outcome)].observe(time.monotonic() - self._start)
        if isinstance(outcome, TransportError):
            raise outcome
        return outcome

    async def _attempt_until_done(self) -> Outcome:
        switches, tries, blocked = self._active.switches, 0, None
        while True:
            active = await self._await_active_side()
            if switches != self._active.switches:
                if blocked and self._request.is_conditional:
                    # In the other cluster, the same sequence number can belong to a newer version of the document.
                    return blocked
                # The new cluster has not seen this call.
                switches, tries, self._first_error = self._active.switches, 0, None
            if not (address := await self._choose(active)):
                return self._first_error or NotSentError(f"{active.endpoint.url.host} does not respond to probes")
            is_fallback = address.side is not active
            attempt, outcome = await self._send(address, is_fallback=is_fallback)
            if error := find_block(self._request, outcome):
                if not await self._pause_while_blocked(blocked := error):
                    return blocked
                continue
            if is_fallback and isinstance(outcome, Response) and self._request.judge(outcome) is Verdict.COMPLETE:
                address.side.fallback_alias.on_contact(clock())
                is_document = self._request.returns_source
                return outcome if is_document else outcome._replace(body=with_foreign_terms(outcome.body))
            if not is_fallback and not self._kind.can_repeat_after(outcome):
                if not (self._is_worth_moving(outcome) and await self._await_readable_side(active)):
                    return outcome
                # Keep the response, to return it if the fallback fails.
                self._first_error = outcome
                continue
            if self._time_left() <= 0:
                return self._first_error or (attempt.error(TimeoutError()) if is_fallback else outcome)
            # An attempt that this client aborted, or that reached no server, adds no load and does not count as a
            # retry.
            if attempt.is_aborted or address.is_retired:
                continue
            self._failed.append(address)
            if not attempt.is_sent and address.side.choose(self._kind, self._failed) not in self._failed:
                continue
            if is_fallback:
                self._may_fall_back = False
            elif is_failure(outcome) and await self._await_readable_side(active):
                self._first_error = outcome
            elif not await self._pause_before_retry(outcome, tries := tries + 1):
                return outcome

    def _is_worth_moving(self, outcome: Outcome) -> bool:
        """Returns whether the response justifies a fallback.

        A 401 does not if the call has its own credentials, because they may really be wrong. Only the probe can show
        that the cluster is at fault.
        """
        if not self._may_fall_back or not isinstance(outcome, Response):
            return False
        if outcome.meta.status == 401 and "authorization" in self._request.headers:
            return False
        # The caller already has partial results, so do not wait for a cluster that is down.
        other = self._active.side and self._active.other(self._active.side)
        if not other or other.state_for(self._kind) is State.DOWN:
            return False
        return self._request.judge(outcome) is Verdict.FAILED

    async def _await_active_side(self) -> Side:
        active = self._active
        while not self._service.is_closed and (not active.is_fresh() or active.is_starting()):
            if self._time_left() <= 0:
                raise NotSentError(f"DNS did not respond for {self._service.settings.host} before the deadline")
            await self._sleep(_POLL_INTERVAL)
        if self._service.is_closed:
            raise NotSentError("the client was closed")
        if active.side is None:
            raise NotSentError(active.why_unknown())
        if self._pin and self._pin.switches is None:
            self._pin.switches = active.switches
        if self._has_lost_pin():
            raise ClusterSwitchedError(
                f"the request was not sent: {self._service.settings.host} has switched to another cluster since this "
                "client was pinned. Start the job again with a new pinned client"
            )
        return active.side

    def _has_lost_pin(self) -> bool:
        return self._pin is not None and self._pin.switches != self._active.routing.switches

    async def _choose(self, active: Side) -> Address | None:
        """Returns the address for the next attempt, or None if the call must return cached results or an error."""
        address = active.choose(self._kind, self._failed)
        if address and address.health.state_for(self._kind) is State.UP and not self._first_error:
            return address
        other = await self._await_readable_side(active)
        if address := self._answering_address(active, other):
            return address
        if self._has_stale_answer():
            return None
        # No address passes its probes. A standby that is too slow to pass them is still better than a cluster that is
        # down.
        if other:
            return other.choose(self._kind, self._failed)
        # The node may only be in a garbage collection pause, so the call waits.
        is_silent = active.is_silent(self._service.settings.deadline, time.monotonic())
        return None if self._first_error or is_silent else active.choose(self._kind, self._failed)

    def _answering_address(self, active: Side, other: Side | None) -> Address | None:
        may_stay, state = not self._first_error, active.state_for(self._kind)
        if may_stay and state is State.UP:
            return active.choose(self._kind, self._failed)
        if other and other.state_for(self._kind) is not State.DOWN:
            return other.choose(self._kind, self._failed)
        return active.choose(self._kind, self._failed) if may_stay and state is State.RECOVERING else None

    def _readable_side(self, active: Side) -> Side | None:
        other = self._active.other(active) if self._may_fall_back else None
        return other if other and other.fallback_alias.is_readable(clock()) else None

    async def _await_readable_side(self, active: Side) -> Side | None:
        if self._may_fall_back and (other := self._active.other(active)):
            while not other.fallback_alias.is_known(clock()) and self._time_left() > 0:
                await self._sleep(_POLL_INTERVAL)
        return self._readable_side(active)

    def _has_stale_answer(self) -> bool:
        return self._cache is not None and self._cache._has(self._key)

    async def _send(self, address: Address, *, is_fallback: bool) -> tuple[Attempt, Outcome]:
        service, side = self._service, address.side
        if self._attempts:
            service.meters.retries.inc()
        self._attempts += 1
        request, source = self._request, side.source
        if is_fallback:
            request, source = request.for_fallback(), Source(side.name, True)
        attempt = Attempt(request, source, self._deadline, partial(self._may_send, address, is_fallback))
        service.in_flight[attempt] = InFlight(address, address.pool, partial(self._should_move, address, is_fallback))
        try:
            outcome = await address.pool.send(attempt)
        finally:
            del service.in_flight[attempt]
        if not attempt.is_aborted or attempt.time_left() <= 0:
            self._active.on_outcome(address, outcome)
        if self._kind.is_search and not is_failure(outcome):
            address.health.on_search_answered(time.monotonic())
        if not self._kind.is_read and isinstance(outcome, Response) and outcome.meta.status // 100 == 2:
            address.health.on_write_succeeded(time.monotonic())
        return attempt, outcome

    def _may_send(self, address: Address, is_fallback: bool) -> bool:
        if self._should_move(address, is_fallback):
            return False
        if is_fallback:
            return address.side.fallback_alias.is_readable(clock())
        active = self._active
        return active.is_fresh() and address.side is active.side and not self._has_lost_pin()

    def _should_move(self, address: Address, is_fallback: bool) -> bool:
        """Returns whether to abandon the attempt. The watcher thread also calls this while the attempt is pending."""
        if address.is_retired:
            return True
        if address.health.state_for(self._kind) is not State.DOWN or not (active := self._active.side):
            return False
        other = self._readable_side(active)
        return bool(self._answering_address(active, other) or self._has_stale_answer() or is_fallback != bool(other))

    async def _pause_before_retry(self, outcome: Outcome, tries: int) -> bool:
        retry_after = outcome.meta.headers.get("retry-after") if isinstance(outcome, Response) else None
        pause = self._service.budget.acquire(tries, retry_after or "", self._time_left(), time.time())
        if pause is not None:
            await self._sleep(pause)
        return pause is not None

    async def _pause_while_blocked(self, error: WriteBlockedError) -> bool:
        """Returns whether to repeat a blocked write.

        The retry budget does not apply, because a block rejects all writes at once. The last attempt leaves time for
        its response, so that the caller learns for certain that nothing was applied.
        """
        if error.partial_results is not None or self._time_left() < 2 * _BLOCKED_PAUSE:
            return False
        await self._sleep(_BLOCKED_PAUSE)
        return True

    def _time_left(self) -> float:
        return self._deadline - time.monotonic()


def _label(outcome: Outcome) -> str:
    """A 401 or 403 counts as an error, because a standby that lacks the application's user is an outage for it."""
    meta = None if isinstance(outcome, TransportError) else outcome.meta
    if not isinstance(meta, Meta) or meta.status >= 500 or meta.status in (401, 403, 429):
        return "error"
    if meta.source.age is not None:
        return "stale"
    return "fallback" if meta.source.is_fallback else "ok"
