package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Versions;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.ClusterPolicy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a cluster as a whole, which {@link ClusterRules} evaluates.
 *
 * @param vantages the vantage points that probe the cluster; empty until they are known
 * @param cause the cause of the state
 * @param since when the cluster entered this state, or null before the first transition
 * @param version the version of the last transition, or 0 before the first
 * @param lostSince the first failure of the outage that made the cluster FAILED, OVERLOADED or QUORUM_LOST; null once
 *     it is HEALTHY again
 * @param relapsed whether another outage began before the cluster was HEALTHY again
 * @param tallies the results, by vantage point name
 * @param trustedFrom until when the cluster is UNKNOWN because a rule threw an exception, or null if none did
 * @param downVoters the vantage points that voted DOWN in the last transition
 * @param published the last published status, or null before the first transition
 */
public record ClusterLevelHealth(ClusterId cluster, List<Vantage> vantages, ClusterState state, ClusterCause cause,
        @Nullable Instant since, long version, @Nullable Instant lostSince, boolean relapsed,
        SortedMap<String, ClusterTally> tallies, @Nullable Instant trustedFrom, List<String> downVoters,
        @Nullable Published published) {

    /** The latest value published on {@code cluster-states}. */
    public record Published(ClusterStatus status, Instant at) {}

    public ClusterLevelHealth {
        vantages = List.copyOf(vantages);
        downVoters = List.copyOf(downVoters);
        tallies = Collections.unmodifiableSortedMap(new TreeMap<>(tallies));
    }

    /** Returns the state before the first record. */
    static ClusterLevelHealth unknown(ClusterId cluster) {
        return new ClusterLevelHealth(cluster, List.of(), ClusterState.UNKNOWN, ClusterCause.NONE, null, 0, null, false,
                new TreeMap<>(), null, List.of(), null);
    }

    /** Sets the expected vantage points, and drops the tallies of all others. */
    ClusterLevelHealth expecting(List<Vantage> next) {
        var counted = new TreeMap<>(tallies);
        counted.keySet().retainAll(next.stream().map(Vantage::name).toList());
        return new ClusterLevelHealth(cluster, next, state, cause, since, version, lostSince, relapsed, counted,
                trustedFrom, downVoters, published);
    }

    boolean expects(String vantage) {
        return vantage(vantage).isPresent();
    }

    Optional<Vantage> vantage(String name) {
        return vantages.stream().filter(vantage -> vantage.name().equals(name)).findFirst();
    }

    ClusterLevelHealth with(String vantage, ClusterTally tally) {
        var next = new TreeMap<>(tallies);
        next.put(vantage, tally);
        return new ClusterLevelHealth(cluster, vantages, state, cause, since, version, lostSince, relapsed, next,
                trustedFrom, downVoters, published);
    }

    ClusterLevelHealth moved(ClusterTransition transition) {
        var begun = transition.isUpdate() && since != null ? since : transition.at();
        return new ClusterLevelHealth(cluster, vantages, transition.to(), transition.cause(), begun,
                transition.version(), lostSince(transition), relapsed(transition), tallies, trustedFrom,
                Ballot.downVoters(transition.votes()),
                new Published(ClusterStatus.of(transition, begun), transition.at()));
    }

    ClusterLevelHealth with(Published next) {
        return new ClusterLevelHealth(cluster, vantages, state, cause, since, version, lostSince, relapsed, tallies,
                trustedFrom, downVoters, next);
    }

    /** Returns the last published status, or empty before the first transition. */
    public Optional<ClusterStatus> status() {
        return Optional.ofNullable(published).map(Published::status);
    }

    private @Nullable Instant lostSince(ClusterTransition transition) {
        return switch (transition.to()) {
            case FAILED, OVERLOADED, QUORUM_LOST -> transition.firstFailureAt();
            case HEALTHY, RETIRED -> null;
            case DEGRADED, UNKNOWN -> lostSince;
        };
    }

    private boolean relapsed(ClusterTransition transition) {
        return switch (transition.to()) {
            case FAILED, OVERLOADED -> relapsed || (wasLost() && state == ClusterState.DEGRADED);
            case HEALTHY, RETIRED -> false;
            case DEGRADED, QUORUM_LOST, UNKNOWN -> relapsed;
        };
    }

    /** Returns whether the cluster was FAILED, OVERLOADED or QUORUM_LOST and has not been HEALTHY since. */
    boolean wasLost() {
        return lostSince != null;
    }

    boolean isDistrusted(Instant now) {
        return trustedFrom != null && now.isBefore(trustedFrom);
    }

    ClusterLevelHealth distrusted(Instant until) {
        return new ClusterLevelHealth(cluster, vantages, state, cause, since, version, lostSince, relapsed, tallies,
                until, downVoters, published);
    }

    /**
     * Returns whether the new state {@code other} can skip the write to the state store, because it differs from this
     * state only in data that may be lost in a crash.
     */
    boolean survivesAs(ClusterLevelHealth other, ClusterPolicy policy) {
        return state == other.state && cause == other.cause && version == other.version
                && Objects.equals(lostSince, other.lostSince) && vantages.equals(other.vantages)
                && Objects.equals(trustedFrom, other.trustedFrom) && tallies.keySet().equals(other.tallies.keySet())
                && talliesSurviveAs(other, policy);
    }

    private boolean talliesSurviveAs(ClusterLevelHealth other, ClusterPolicy policy) {
        for (var entry : tallies.entrySet()) {
            var tally = other.tallies.get(entry.getKey());
            if (tally == null || !entry.getValue().survivesAs(tally, policy)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the transition to UNKNOWN that follows an exception in a rule. */
    ClusterTransition transitionOnRuleError(Instant now, String error, String policyRevision) {
        return new ClusterTransition(cluster, state, ClusterState.UNKNOWN, ClusterCause.NONE, now,
                Versions.next(version, now), version, now, "a rule threw: " + error, Voters.of(0, 0), List.of(),
                List.of(), policyRevision, error, null);
    }
}
