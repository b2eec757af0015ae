package io.evenkeel.probe.node;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import java.time.Duration;

/**
 * The usual latency of one target, as this agent sees it: a moving average of successful probes. A slow response does
 * not change it, so a target that stays slow is reported for as long as someone may need to look. After an hour
 * ({@link #ACCEPTED_AFTER}) in which every response was slow, that becomes the usual latency. A latency that grows
 * slowly is not noticed. For many threads.
 */
final class Baseline {

    /** Weight of a new latency, the same as in TCP's smoothed round-trip time (RFC 6298). */
    static final double ALPHA = 1.0 / 8;

    /** Successes before it is used, 10 minutes at 30 s. By then connections, caches and compilers are warm. */
    static final int LEARNED_AFTER = 20;

    /** No latency below this is slow. Healthy nodes take 3 ms, and 100 ms during a long garbage collection. */
    static final Duration FLOOR = Duration.ofMillis(500);

    /** A response is slow when it takes this many times the usual latency. Jitter is smaller. */
    static final int FACTOR = 10;

    /** Far longer than restarts, merges and recoveries slow a node down. */
    static final Duration ACCEPTED_AFTER = Duration.ofHours(1);

    private double usualNanos;
    private int learned;
    private double slowNanos;
    private boolean slow;
    private long slowSince;

    /**
     * Checks the latency of a successful probe.
     *
     * @param now when the response arrived, monotonic
     * @return success, or a failure with the reason SLOW
     */
    synchronized Outcome check(Duration latency, long now) {
        double nanos = (double) latency.toNanos();
        if (learned < LEARNED_AFTER || nanos <= Math.max((double) FLOOR.toNanos(), FACTOR * usualNanos)) {
            learn(nanos);
            return new Outcome.Success();
        }
        stillSlow(nanos, now);
        if (now - slowSince >= ACCEPTED_AFTER.toNanos()) {
            usualNanos = slowNanos;
            slow = false;
            return new Outcome.Success();
        }
        long usualMillis = Math.max(1, Math.round(usualNanos / 1e6));
        return new Outcome.Failure(FailureReason.SLOW,
                "took " + latency.toMillis() + " ms, usually " + usualMillis + " ms");
    }

    private void learn(double nanos) {
        learned = Math.min(learned + 1, LEARNED_AFTER);
        usualNanos += Math.max(ALPHA, 1.0 / learned) * (nanos - usualNanos);
        slow = false;
    }

    private void stillSlow(double nanos, long now) {
        if (!slow) {
            slow = true;
            slowSince = now;
            slowNanos = nanos;
        }
        slowNanos += ALPHA * (nanos - slowNanos);
    }
}
