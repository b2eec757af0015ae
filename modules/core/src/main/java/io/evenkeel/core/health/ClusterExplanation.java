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
 * @param since when it came into this state; null before its first transition
 * @param majority votes that are needed
 * @param zonesNeeded zones that they must come from
 * @param views the results of each expected vantage
 * @param vantages the state of each expected vantage
 * @param nextCheck when time alone could change the state, at the earliest; null if it can not
 * @param revision of the policy
 */
public record ClusterExplanation(ClusterId cluster, ClusterState state, @Nullable Instant since, Voters voters,
        int majority, int zonesNeeded, List<View> views, List<Watched> vantages, @Nullable Instant nextCheck,
        ClusterPolicy policy, String revision) {

    public ClusterExplanation {
        views = List.copyOf(views);
        vantages = List.copyOf(vantages);
    }

    /**
     * The results of one vantage.
     *
     * @param observedAt time of the newest result; null if there is none
     * @param counts results in a row
     * @param badPercent of its test searches in the window that have failed or were slow
     * @param newest summary of the newest result; null if there is none
     */
    public record View(Vote vote, @Nullable Instant observedAt, ClusterCounts counts, int badPercent,
            @Nullable String newest) {}

    /** @param doubt the last reason why the agent did not trust its own failures; null if there was none */
    public record Watched(String vantage, VantageState state, Instant since, Instant lastReportAt,
            @Nullable String doubt) {}
}
