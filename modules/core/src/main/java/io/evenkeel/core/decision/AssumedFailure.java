package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Vote;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Builds the hypothetical cluster failure that {@link FailoverCheck} and {@link ReadinessRules} use to find out what
 * the gates would decide.
 */
final class AssumedFailure {

    private AssumedFailure() {}

    /**
     * Returns a copy of the state in which the outage of the cluster has begun. If the cluster hangs, the outage dates
     * from its first failed probe, as the real one will. Otherwise the cluster has accepted writes until now.
     */
    static DecisionState beginIn(DecisionState state, ClusterId id, DecisionPolicy policy, Instant now) {
        var cluster = state.cluster(id);
        var hangsSince = hangs(cluster) ? state.comparisons().outages().since(id, ClusterState.OVERLOADED) : null;
        var copy = state.copy();
        copy.comparisons().noteOutage(of(cluster, Objects.requireNonNullElse(hangsSince, now), policy, now));
        return copy;
    }

    /** Returns whether no search gets a response, and nothing shows that load is the cause. */
    static boolean hangs(ClusterSituation cluster) {
        return cluster.state() == ClusterState.OVERLOADED && cluster.cause() == ClusterCause.UNANSWERED;
    }

    /** Returns a transition in which all vantage points report that the cluster has been FAILED since {@code since}. */
    static ClusterTransition of(ClusterSituation cluster, Instant since, DecisionPolicy policy, Instant now) {
        var votes = cluster.expectedVantages()
                .stream()
                .map(vantage -> new Vote(vantage.name(), vantage.zone(), Vote.State.CONFIRMED_DOWN, 1))
                .toList();
        return new ClusterTransition(cluster.cluster(), cluster.state(), ClusterState.FAILED, now,
                cluster.version() + 1, cluster.version(), since, "assumed", cluster.voters(), votes, List.of(),
                policy.revision());
    }
}
