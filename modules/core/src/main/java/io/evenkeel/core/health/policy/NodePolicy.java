package io.evenkeel.core.health.policy;

import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;

/**
 * When a node changes its state.
 *
 * @param failureThreshold unambiguous failures in a row that make the vote of a vantage DOWN, 1 to 16
 * @param recoveryThreshold successes in a row that make the vote of a vantage UP, 1 to 100
 * @param minimumHealthy how long a node that was DOWN must be healthy before it is UP
 * @param startupGrace a JOINING node has this long before failures count
 * @param confirmations re-probes of one vantage that must be refused before its vote is CONFIRMED_DOWN, 1 to 10; 0
 *     turns this off
 * @param contradictionAfter a sign of life this long after the first failure makes a node UNREACHABLE instead of DOWN.
 *     Must be longer than Elasticsearch takes to remove a node that hangs (33 s), and shorter than {@code replaceAfter}
 * @param overrideFlappingAfter a FLAPPING node is DOWN once a majority has voted DOWN for this long
 * @param staleAfter older results don't count; at least 1 s, and longer than the probe interval
 */
public record NodePolicy(int failureThreshold, int recoveryThreshold, Duration minimumHealthy, Duration startupGrace,
        int confirmations, Duration contradictionAfter, Duration overrideFlappingAfter, Flapping flapping,
        Duration staleAfter) {

    /** Load comes and goes, so it takes half of a longer window. */
    private static final FailureClass AMBIGUOUS = new FailureClass(new Threshold(5, 10), Consequence.ALERT);

    public NodePolicy {
        PolicyChecks.between("health.failureThreshold", failureThreshold, 1, Threshold.MAX_WINDOW);
        PolicyChecks.between("health.recoveryThreshold", recoveryThreshold, 1, 100);
        PolicyChecks.between("health.confirmations", confirmations, 0, 10);
        PolicyChecks.notNegative("health.minimumHealthy", minimumHealthy);
        PolicyChecks.notNegative("health.startupGrace", startupGrace);
        PolicyChecks.notNegative("health.contradictionAfter", contradictionAfter);
        PolicyChecks.notNegative("health.overrideFlappingAfter", overrideFlappingAfter);
        PolicyChecks.stale(staleAfter);
    }

    /**
     * The class of a failure. Failures of a process or host that is gone may lead to a replacement. Failures that a
     * running process can cause (overload, full disk, wrong certificate) only lead to an alert.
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
