package io.evenkeel.core.health.policy;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The thresholds at which one cluster, its nodes and its vantage points change their state.
 *
 * @param revision a hash of all policies, which every transition records
 * @param node the policy for each node
 * @param cluster the policy for the cluster as a whole
 */
public record HealthPolicy(String revision, NodePolicy node, ClusterPolicy cluster, @Nullable Quorum quorum) {

    public HealthPolicy {
        // A published policy lacks this field if it has the default.
        quorum = quorum == null ? Quorum.CONFIGURED : quorum;
    }

    public HealthPolicy(String revision, NodePolicy node, ClusterPolicy cluster) {
        this(revision, node, cluster, Quorum.CONFIGURED);
    }

    @Override
    public Quorum quorum() {
        return Objects.requireNonNull(quorum);
    }

    public HealthPolicy with(Quorum next) {
        return new HealthPolicy(revision, node, cluster, next);
    }

    /** The defaults, for a probe interval of 30 s and a timeout of 3 s. */
    public static HealthPolicy defaults(String revision) {
        return HealthDefaults.policy(revision);
    }

    /** A vantage point that publishes no result for this long is SILENT and has no vote. */
    public Duration staleAfter() {
        return node.staleAfter();
    }

    /** The same policy with another revision. */
    public HealthPolicy withRevision(String next) {
        return new HealthPolicy(next, node, cluster, quorum);
    }

    /** Returns the majority of the expected vantage points: 2 of 3, 2 of 2, or 1 of 1. */
    public static int majority(int expectedVantages) {
        return expectedVantages / 2 + 1;
    }
}
