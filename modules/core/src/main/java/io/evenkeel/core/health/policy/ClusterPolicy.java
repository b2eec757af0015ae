package io.evenkeel.core.health.policy;

import java.time.Duration;

/**
 * The thresholds at which a cluster changes its state.
 *
 * @param failureThreshold the number of consecutive results with the same failure, 1 to 100
 * @param successThreshold the number of consecutive healthy results, 1 to 100
 * @param minimumHealthy how long a cluster must be healthy after an outage before it is HEALTHY
 */
public record ClusterPolicy(int failureThreshold, int successThreshold, Duration minimumHealthy,
        SearchPolicy searches) {

    public ClusterPolicy {
        PolicyChecks.between("health.failureThreshold", failureThreshold, 1, 100);
        PolicyChecks.between("health.successThreshold", successThreshold, 1, 100);
        PolicyChecks.notNegative("health.minimumHealthy", minimumHealthy);
    }

    /** Creates a policy with the default limits for searches. */
    public ClusterPolicy(int failureThreshold, int successThreshold, Duration minimumHealthy) {
        this(failureThreshold, successThreshold, minimumHealthy, SearchPolicy.DEFAULT);
    }
}
