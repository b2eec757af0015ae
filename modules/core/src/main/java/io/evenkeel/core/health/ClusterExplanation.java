package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.ClusterPolicy;
import java.time.Instant;
import java.util.List;

/**
 * The current state of a cluster, and the numbers that led to it.
 *
 * @param quorum votes that are needed
 * @param zonesNeeded zones that they must come from
 * @param views the results of each expected vantage
 * @param vantages the state of each expected vantage
 * @param nextCheck when time alone could change the state, at the earliest; {@link Instant#MAX} if it can not
 * @param revision of the policy
 */
public record ClusterExplanation(ClusterId cluster, ClusterState state, Instant since, Voters voters, int quorum,
        int zonesNeeded, List<View> views, List<Watched> vantages, Instant nextCheck, ClusterPolicy policy,
        String revision) {

    public ClusterExplanation {
        views = List.copyOf(views);
        vantages = List.copyOf(vantages);
    }

    /**
     * The results of one vantage.
     *
     * @param counts results in a row
     * @param newest summary of the newest result; empty if there is none
     */
    public record View(Vote vote, Instant observedAt, ClusterCounts counts, String newest) {}

    /** @param doubt the last reason why the agent did not trust its own failures; empty if there was none */
    public record Watched(String vantage, VantageState state, Instant since, Instant lastReportAt, String doubt) {}
}
