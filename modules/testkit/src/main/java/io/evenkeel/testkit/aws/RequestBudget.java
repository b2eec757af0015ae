package io.evenkeel.testkit.aws;

import java.util.function.LongSupplier;

/**
 * A token bucket: so many requests a second, and as many at once after a quiet second. Time is a monotonic clock in ns.
 */
final class RequestBudget {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double perSecond;
    private final LongSupplier nanoTime;
    private double tokens;
    private long replenishedAt;

    RequestBudget(int perSecond, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.nanoTime = nanoTime;
        this.tokens = perSecond;
        this.replenishedAt = nanoTime.getAsLong();
    }

    /** Takes one request from the budget; false if there is none left. */
    synchronized boolean take() {
        long now = nanoTime.getAsLong();
        tokens = Math.min(perSecond, tokens + (now - replenishedAt) / NANOS_PER_SECOND * perSecond);
        replenishedAt = now;
        if (tokens < 1) {
            return false;
        }
        tokens -= 1;
        return true;
    }
}
