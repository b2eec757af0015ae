package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.ClusterPolicy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a cluster, and the numbers that led to it.
 *
 * @param since when the cluster entered this state, or null before its first transition
 * @param majority the number of votes needed for a decision
 * @param zonesNeeded the number of zones that those votes must come from
 * @param views the results of each expected vantage point
 * @param vantages the state of each expected vantage point
 * @param nextCheck the earliest time at which the state could change without new input, or null if it cannot
 * @param revision the revision of the policy
 */
public record ClusterExplanation(ClusterId cluster, ClusterState state, @Nullable Instant since, Voters voters,
        int majority, int zonesNeeded, List<View> views, List<Watched> vantages, @Nullable Instant nextCheck,
        ClusterPolicy policy, String revision) {

    public ClusterExplanation {
        views = List.copyOf(views);
        vantages = List.copyOf(vantages);
    }

    /**
     * The results of one vantage point.
     *
     * @param observedAt the time of the newest result, or null if there is none
     * @param counts the streaks of consecutive results
     * @param badPercent the percentage of test searches in the window that failed or were slow
     * @param newest a summary of the newest result, or null if there is none
     */
    public record View(Vote vote, @Nullable Instant observedAt, ClusterCounts counts, int badPercent,
            @Nullable String newest) {}

    /**
     * The state of one vantage point that probes the cluster, and when it last reported.
     *
     * @param unreliableReason the latest reason why the agent distrusted its own failures, or null if there was none
     */
    public record Watched(String vantage, VantageState state, Instant since, Instant lastReportAt,
            @Nullable String unreliableReason) {}
}
