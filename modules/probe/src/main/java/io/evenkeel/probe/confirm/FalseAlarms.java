package io.evenkeel.probe.confirm;

import java.time.Duration;

/**
 * Limits how often a dropped connection may cause a probe although the target is healthy: {@value #BURST} times, and
 * once more every {@value #INTERVALS} intervals. Otherwise a server that closes idle connections would be probed twice
 * as often. Times are of {@link System#nanoTime}. Not thread-safe.
 */
final class FalseAlarms {

    private static final int BURST = 3;
    private static final int INTERVALS = 200;

    private final long nanosEach;
    private boolean any;
    private long refilledAt;

    FalseAlarms(Duration interval) {
        this.nanosEach = interval.multipliedBy(INTERVALS).toNanos();
    }

    boolean isAllowed(long now) {
        return !any || refilledAt - now <= (BURST - 1) * nanosEach;
    }

    void happened(long now) {
        refilledAt = (any && refilledAt - now > 0 ? refilledAt : now) + nanosEach;
        any = true;
    }
}
