package io.evenkeel.probe.confirm;

import java.time.Duration;

/**
 * A token bucket that limits how often a dropped connection may trigger a probe of a healthy target. It allows a burst
 * of {@value #BURST}, plus one probe every {@value #INTERVALS} intervals. Without this limit, a server that closes idle
 * connections would be probed twice as often. Times come from {@link System#nanoTime}. Not thread-safe.
 */
final class FalseAlarmLimiter {

    private static final int BURST = 3;
    private static final int INTERVALS = 200;

    private final long nanosEach;
    private boolean any;
    private long replenishedAt;

    FalseAlarmLimiter(Duration interval) {
        this.nanosEach = interval.multipliedBy(INTERVALS).toNanos();
    }

    boolean isAllowed(long now) {
        return !any || replenishedAt - now <= (BURST - 1) * nanosEach;
    }

    void happened(long now) {
        replenishedAt = (any && replenishedAt - now > 0 ? replenishedAt : now) + nanosEach;
        any = true;
    }
}
