package io.evenkeel.core.health.policy;

import java.time.Duration;

/**
 * When one cluster, its nodes and its vantages change their state.
 *
 * @param revision hash of all policies; part of every transition
 * @param node for each of its nodes
 * @param cluster for the cluster as a whole
 */
public record HealthPolicy(String revision, NodePolicy node, ClusterPolicy cluster) {

    /** The defaults, for a probe interval of 30 s and a timeout of 3 s. */
    public static HealthPolicy defaults(String revision) {
        return HealthDefaults.policy(revision);
    }

    /** A vantage without a result for this long is SILENT and has no vote. */
    public Duration staleAfter() {
        return node.staleAfter();
    }

    /** The same policy with another revision. */
    public HealthPolicy withRevision(String next) {
        return new HealthPolicy(next, node, cluster);
    }

    /** A majority of the expected vantages: 2 of 3, 2 of 2, 1 of 1. */
    public static int majority(int expectedVantages) {
        return expectedVantages / 2 + 1;
    }
}
