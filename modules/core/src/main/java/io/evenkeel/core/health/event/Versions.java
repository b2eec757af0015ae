package io.evenkeel.core.health.event;

import java.time.Instant;

/** Versions of transitions: microseconds, so that they keep growing after a loss of state. */
public final class Versions {

    private Versions() {}

    /** Greater than the previous one, and no less than the time. */
    public static long next(long previous, Instant now) {
        return Math.max(previous + 1, micros(now));
    }

    /** Microseconds since 1970. */
    public static long micros(Instant time) {
        return time.getEpochSecond() * 1_000_000L + time.getNano() / 1_000;
    }
}
