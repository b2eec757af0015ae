import math

from .requests import Outcome, Response, is_complete, is_failure

# No search may fall back later than 5 s after the mark is removed.
_VALID_FOR = 4.5
_LOST_AFTER = 10
# A cluster that returns may have an old mark. Evenkeel removes it in this time.
_TRUSTED_AFTER = 30


class Mark:
    """Whether Evenkeel has marked a cluster as readable, according to the checks of this process."""

    def __init__(self) -> None:
        self._checked_at = -math.inf
        self._contact_at: float | None = None
        self._trusted_from = -math.inf
        self._valid_until = -math.inf

    def is_known(self, now: float) -> bool:
        """False in a new process, or in one that was frozen, until its next check has ended."""
        return now < self._checked_at + _VALID_FOR

    def is_readable(self, now: float) -> bool:
        return self._trusted_from <= now < self._valid_until

    def on_check(self, outcome: Outcome, sent_at: float, now: float) -> None:
        if self._contact_at is None:
            self._contact_at = sent_at
        if isinstance(outcome, Response) and not is_failure(outcome):
            if now - self._contact_at >= _LOST_AFTER:
                self._trusted_from = now + _TRUSTED_AFTER
            self._contact_at = now
            # These two say nothing about the mark.
            if outcome.meta.status not in (429, 500):
                self._valid_until = sent_at + _VALID_FOR if is_complete(outcome) else -math.inf
        self._checked_at = sent_at
