package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Voters;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a cluster's latest transition that its alert needs.
 *
 * @param since when the cluster entered this state
 */
public record KnownCluster(ClusterId cluster, ClusterState from, ClusterState state, ClusterCause cause, Instant since,
        Instant firstFailureAt, String incident, String reason, Voters voters, @Nullable String ruleError,
        @Nullable SearchQuality searches) {

    static KnownCluster of(ClusterTransition transition) {
        return new KnownCluster(transition.cluster(), transition.from(), transition.to(), transition.cause(),
                transition.at(), transition.firstFailureAt(), IncidentId.of(transition).toString(), transition.reason(),
                transition.voters(), transition.ruleError(), transition.searches());
    }

    /**
     * Handles a restart of the HEALTH application without its state. The first transition of the cluster then comes
     * from UNKNOWN, so this method restores the last known state as {@code from}.
     */
    KnownCluster after(KnownCluster before) {
        return from == ClusterState.UNKNOWN && cause == ClusterCause.NEVER_ANSWERED
                ? new KnownCluster(cluster, before.state == ClusterState.UNKNOWN ? before.from : before.state, state,
                        cause, since, firstFailureAt, incident, reason, voters, ruleError, searches)
                : this;
    }

    /** Returns whether the cluster rejects the test search, in which case nothing shows whether clients are served. */
    boolean refusesSearch() {
        return cause == ClusterCause.CANARY_REFUSED || cause == ClusterCause.CREDENTIALS_REJECTED;
    }

    /**
     * Returns whether an UNKNOWN cluster needs a page rather than a warning. For example, it was FAILED or OVERLOADED
     * before, so its outage may be continuing.
     */
    boolean needsPage() {
        return cause == ClusterCause.OBSERVERS || cause == ClusterCause.REPLACED || from == ClusterState.FAILED
                || from == ClusterState.OVERLOADED
                || (cause == ClusterCause.NEVER_ANSWERED && from != ClusterState.UNKNOWN);
    }

    /** @param last the master that failed most recently */
    KnownCluster withoutQuorum(KnownNode last, int dead) {
        int expected = last.voters().expected();
        return new KnownCluster(cluster, state, ClusterState.QUORUM_LOST, ClusterCause.NONE, last.since(),
                last.firstFailureAt(), new IncidentId(cluster.value(), last.firstFailureAt()).toString(), last.reason(),
                Voters.of(expected, expected - dead), null, searches);
    }

    boolean isLost() {
        return state.isLost();
    }

    boolean isUnjudged() {
        return state == ClusterState.UNKNOWN && ruleError == null;
    }

    /**
     * Returns whether the cluster has recovered from an outage, but the HEALTH application does not consider it stable
     * yet.
     */
    boolean isRecovering() {
        return state == ClusterState.DEGRADED
                && (from == ClusterState.FAILED || from == ClusterState.OVERLOADED || from == ClusterState.QUORUM_LOST);
    }
}
