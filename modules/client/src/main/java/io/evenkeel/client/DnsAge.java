package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether calls wait for a new lookup. After a freeze, the last answer may lead to a cluster that is no longer
 * active. It has no I/O and no clock. Thread-safe.
 */
final class DnsAge {
    private static final Duration MAX_AGE = Duration.ofSeconds(2);
    /** Name servers that hang delay calls once, and then the last addresses stay. */
    private static final Duration MAX_WAIT = Duration.ofMillis(1500);

    private Instant lookedUpAt;
    private Instant checkedAt;
    private @Nullable Instant waitUntil;

    DnsAge(Instant now) {
        lookedUpAt = now;
        checkedAt = now;
    }

    /** A lookup has ended, with or without an answer. Its start counts, because the process may have frozen in it. */
    synchronized void onLookup(Instant startedAt) {
        lookedUpAt = startedAt;
    }

    /** The client calls this several times a second, so a longer gap means that the process stood still. */
    synchronized boolean mustWait(Instant now) {
        if (now.isBefore(lookedUpAt.plus(MAX_AGE))) {
            waitUntil = null;
        } else if (waitUntil == null || now.isAfter(checkedAt.plus(MAX_AGE))) {
            waitUntil = now.plus(MAX_WAIT);
        }
        checkedAt = now;
        return waitUntil != null && now.isBefore(waitUntil);
    }
}
