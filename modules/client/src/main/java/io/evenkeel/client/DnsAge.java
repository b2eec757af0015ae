package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;

/**
 * Decides whether calls wait for a new lookup. After a freeze, the last answer may lead to a cluster that is no longer
 * active. It has no I/O and no clock. Thread-safe.
 */
final class DnsAge {
    private static final Duration MAX_PAUSE = Duration.ofMillis(1500);
    /** If the name servers hang, the last addresses stay. */
    private static final Duration MAX_WAIT = Duration.ofMillis(1500);

    private Instant lookedUpAt;
    private Instant checkedAt;
    private Instant neededFrom;
    private Instant waitUntil;

    DnsAge(Instant now) {
        lookedUpAt = now;
        checkedAt = now;
        neededFrom = now;
        waitUntil = now;
    }

    /** A lookup has ended, with or without an answer. Its start counts, because the process may have frozen in it. */
    synchronized void onLookup(Instant startedAt) {
        lookedUpAt = startedAt;
    }

    /**
     * The client calls this several times a second, so a longer gap means that the process stood still. Slow name
     * servers alone delay no call.
     */
    synchronized boolean mustWait(Instant now) {
        if (now.isAfter(checkedAt.plus(MAX_PAUSE))) {
            neededFrom = now.minus(MAX_PAUSE);
            waitUntil = now.plus(MAX_WAIT);
        }
        checkedAt = now;
        return lookedUpAt.isBefore(neededFrom) && now.isBefore(waitUntil);
    }
}
