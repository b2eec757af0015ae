package io.evenkeel.core.health.event;

import io.evenkeel.core.time.Instants;
import java.time.Instant;

/** Versions of transitions: microseconds, so that they keep growing after a loss of state. */
public final class Versions {

    private Versions() {}

    /** Greater than the previous one, and no less than the time. */
    public static long next(long previous, Instant now) {
        return Math.max(previous + 1, Instants.micros(now));
    }
}
