package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster is readable, from the checks of the alias that Evenkeel sets there. It has no I/O and no
 * clock. Thread-safe.
 */
final class Mark {
    /** No search may fall back later than 5 s after the mark is removed. */
    private static final Duration VALID_FOR = Duration.ofMillis(4500);
    /** A cluster that was away for this long may have returned with old data and an old mark. */
    private static final Duration CONTACT_LOST_AFTER = Duration.ofSeconds(10);
    /** Gives Evenkeel the time to remove such a mark. */
    private static final Duration DISTRUSTED_FOR = Duration.ofSeconds(30);

    private Instant contactAt;
    private Instant trustedFrom;
    private Instant newestCheck;
    private @Nullable Instant validUntil;

    /** A new process trusts its first check. */
    Mark(Instant now) {
        contactAt = now;
        trustedFrom = now;
        newestCheck = now;
    }

    /** The cluster has answered a check, even if only with 429 or 500. These say nothing about the mark. */
    synchronized void onContact(Instant now) {
        if (now.isAfter(contactAt.plus(CONTACT_LOST_AFTER))) {
            trustedFrom = now.plus(DISTRUSTED_FOR);
        }
        contactAt = now;
    }

    /** Checks overlap, so they may end out of order. */
    synchronized void onAnswer(boolean isMarked, Instant sentAt, Instant now) {
        onContact(now);
        if (!sentAt.isBefore(newestCheck)) {
            newestCheck = sentAt;
            validUntil = isMarked ? sentAt.plus(VALID_FOR) : null;
        }
    }

    synchronized boolean isReadable(Instant now) {
        return validUntil != null && now.isBefore(validUntil) && !now.isBefore(trustedFrom);
    }
}
