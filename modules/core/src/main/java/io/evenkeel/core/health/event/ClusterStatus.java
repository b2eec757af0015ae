package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a cluster: the value of {@code cluster-states}.
 *
 * @param searches null if too few vantages have measured them. They also change without a transition
 * @param failingSince the first failure of its outage; null unless it is FAILED or OVERLOADED
 */
public record ClusterStatus(ClusterId cluster, ClusterState state, Instant since, long version, String reason,
        Voters voters, @Nullable SearchQuality searches, @Nullable Instant failingSince) {

    /** How often a status is repeated on {@code cluster-history}. A longer gap means that the pipeline was down. */
    public static final Duration REPEATED_EVERY = Duration.ofMinutes(5);

    public static ClusterStatus of(ClusterTransition transition, Instant since) {
        return new ClusterStatus(transition.cluster(), transition.to(), since, transition.version(),
                transition.reason(), transition.voters(), transition.searches(),
                transition.to().failsSearches() ? transition.firstFailureAt() : null);
    }

    public ClusterStatus with(@Nullable SearchQuality next) {
        return new ClusterStatus(cluster, state, since, version, reason, voters, next, failingSince);
    }
}
