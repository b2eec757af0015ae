package io.evenkeel.core.health.policy;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * When one cluster, its nodes and its vantages change their state.
 *
 * @param revision hash of all policies; part of every transition
 * @param nodes by role; one for every {@link NodeRole}
 * @param cluster for the cluster as a whole
 * @param staleAfter a vantage without a result for this long is SILENT and has no vote; at least 1 s
 * @param maxLateness if a probe starts this much too late, its failure does not count: the agent's host is overloaded
 */
public record HealthPolicy(String revision, Map<NodeRole, NodePolicy> nodes, ClusterPolicy cluster, Duration staleAfter,
        Duration maxLateness) {

    public HealthPolicy {
        nodes = Collections.unmodifiableMap(new EnumMap<>(nodes));
        for (var role : NodeRole.values()) {
            if (!nodes.containsKey(role)) {
                throw new IllegalArgumentException("health has no policy for the role " + role);
            }
        }
        PolicyChecks.stale(staleAfter);
        PolicyChecks.notNegative("health.maxLateness", maxLateness);
    }

    /** The defaults, for a probe interval of 30 s and a timeout of 3 s. */
    public static HealthPolicy defaults(String revision) {
        return HealthDefaults.policy(revision);
    }

    public NodePolicy of(NodeRole role) {
        var policy = nodes.get(role);
        if (policy == null) {
            throw new IllegalStateException("every role has a policy, " + role + " has none");
        }
        return policy;
    }

    /** The same policy with another revision. */
    public HealthPolicy withRevision(String next) {
        return new HealthPolicy(next, nodes, cluster, staleAfter, maxLateness);
    }

    /** A majority of the expected vantages: 2 of 3, 2 of 2, 1 of 1. */
    public static int quorum(int expectedVantages) {
        return expectedVantages / 2 + 1;
    }
}
