package io.evenkeel.core.health.policy;

import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;

/**
 * The thresholds at which a node changes its state.
 *
 * @param failureThreshold the number of consecutive unambiguous failures after which a vantage point votes DOWN, 1 to
 *     16
 * @param successThreshold the number of consecutive successes after which a vantage point votes UP, 1 to 100
 * @param minimumHealthy how long a node that was DOWN must be healthy before it is UP
 * @param startupGrace how long the failures of a JOINING node are ignored
 * @param confirmations the number of re-probes that must be refused before a vantage point votes CONFIRMED_DOWN, 1 to
 *     10; 0 disables this
 * @param contradictionAfter a sign of life this long after the first failure makes a node UNREACHABLE instead of DOWN.
 *     It must be longer than Elasticsearch takes to remove a hanging node (33 s), and shorter than {@code replaceAfter}
 * @param overrideFlappingAfter a FLAPPING node becomes DOWN once a majority has voted DOWN for this long
 * @param staleAfter the age after which results no longer count; at least 1 s, and longer than the probe interval
 */
public record NodePolicy(int failureThreshold, int successThreshold, Duration minimumHealthy, Duration startupGrace,
        int confirmations, Duration contradictionAfter, Duration overrideFlappingAfter, Flapping flapping,
        Duration staleAfter) {

    /**
     * The threshold for overload and slow responses. Load fluctuates, so such failures must make up half of a longer
     * window, and lead only to an alert.
     */
    private static final FailureClass AMBIGUOUS = new FailureClass(new Threshold(5, 10), Consequence.ALERT);

    public NodePolicy {
        PolicyChecks.between("health.failureThreshold", failureThreshold, 1, Threshold.MAX_WINDOW);
        PolicyChecks.between("health.successThreshold", successThreshold, 1, 100);
        PolicyChecks.between("health.confirmations", confirmations, 0, 10);
        PolicyChecks.notNegative("health.minimumHealthy", minimumHealthy);
        PolicyChecks.notNegative("health.startupGrace", startupGrace);
        PolicyChecks.notNegative("health.contradictionAfter", contradictionAfter);
        PolicyChecks.notNegative("health.overrideFlappingAfter", overrideFlappingAfter);
        PolicyChecks.stale(staleAfter);
    }

    /**
     * Classifies a failure. Failures that indicate a dead process or host may lead to a replacement. Failures that a
     * running process can cause (overload, full disk, wrong certificate) lead only to an alert.
     */
    public FailureClass of(FailureReason reason) {
        return switch (reason) {
            case CONNECT_REFUSED, CONNECT_TIMEOUT, READ_TIMEOUT, RESET ->
                new FailureClass(Threshold.inARow(failureThreshold), Consequence.REPLACE);
            case TLS, ADDRESS, HTTP_STATUS, BODY_MISMATCH, DISK, OTHER ->
                new FailureClass(Threshold.inARow(failureThreshold), Consequence.ALERT);
            case OVERLOADED, SLOW -> AMBIGUOUS;
        };
    }
}
