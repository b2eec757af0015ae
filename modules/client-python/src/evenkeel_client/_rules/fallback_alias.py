import math
import re

from .answers import Verdict
from .requests import Outcome, Response, is_slow, judge_search

# How long a check is valid. Fallback must stop within 5 s after a responding cluster has lost its fallback alias.
_VALID_FOR = 4.5
_LOST_AFTER = 10
# Replaces both limits above while checks fail only with timeouts or 429, because a standby is slow when it receives all
# searches.
_PATIENCE = 60
# A cluster that returns may have an outdated alias. This delay gives Evenkeel time to remove it.
_TRUSTED_AFTER = 30
_FROZEN_AFTER = 3
# Evenkeel stores two documents per service, and the alias hides one of them once it has expired. An alias without an
# expiry finds both, or none.
_EXPIRED = re.compile(rb'"count"\s*:\s*1\b')


class FallbackAliasState:
    """Decides whether searches may fall back to a cluster, based on this process's checks of the fallback alias.

    An alias that expires while the other cluster is down stays valid until that cluster is up again, because a dead
    cluster gets no new data.
    """

    def __init__(self) -> None:
        self.has_expired = False
        """Whether the last response has ruled out the fallback because Evenkeel has not confirmed the alias in time."""
        self._had_fallback = False
        """Whether the last response has allowed the fallback. This outlasts a short suspension."""
        self._start(-math.inf)

    def _start(self, now: float) -> None:
        self._is_known = False
        self._seen_at = self._trusted_from = -math.inf
        self._was_away = False
        """Whether a check has failed since the last response, for a reason other than a timeout."""
        self._started_at = self._contact_at = self._awake_at = now

    def on_awake(self, now: float) -> None:
        """Must be called several times per second. A longer gap means a suspended process, and resets the state."""
        if now - self._awake_at > _FROZEN_AFTER:
            self._had_fallback &= now - self._awake_at < _PATIENCE
            self._start(now)
        self._awake_at = max(self._awake_at, now)

    def is_known(self, now: float) -> bool:
        """Returns False until the first check has completed, in a new process or after a suspension."""
        self.on_awake(now)
        return self._is_known

    def is_readable(self, now: float) -> bool:
        self.on_awake(now)
        return self._trusted_from <= now < self._seen_at + (_VALID_FOR if self._was_away else _PATIENCE)

    def on_contact(self, now: float) -> None:
        """Records that the cluster has responded to a search or a check."""
        self.on_awake(now)
        if now - self._contact_at >= (_LOST_AFTER if self._was_away else _PATIENCE):
            self._trusted_from = now + _TRUSTED_AFTER
            self._had_fallback = False
        self._contact_at = now

    def on_check(self, outcome: Outcome, sent_at: float, now: float, *, is_other_down: bool = False) -> None:
        """:param is_other_down: whether searches have left the service's other cluster"""
        self.on_awake(now)
        if sent_at < self._started_at:
            return
        if isinstance(outcome, Response) and outcome.meta.status < 500 and not is_slow(outcome):
            self.on_contact(now)
            exists = judge_search(outcome) is Verdict.COMPLETE
            is_kept = self._had_fallback and is_other_down
            self.has_expired = exists and bool(_EXPIRED.search(outcome.body)) and not is_kept
            is_valid = exists and not self.has_expired
            self._seen_at = sent_at if is_valid else -math.inf
            self._had_fallback = is_valid and now >= self._trusted_from
            self._was_away = False
        elif not is_slow(outcome):
            self._was_away = True
        self._is_known = True
