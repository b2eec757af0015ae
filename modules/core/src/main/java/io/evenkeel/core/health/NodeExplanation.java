package io.evenkeel.core.health;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Flapping;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.FailureReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a node, and the numbers that led to it.
 *
 * @param role the main role of the node
 * @param cause the cause of the last transition
 * @param flapScore see {@link Flapping}
 * @param majority the number of votes needed for a decision
 * @param zonesNeeded the number of zones that those votes must come from
 * @param views the results of each expected vantage point
 * @param lifeSigns other evidence, which is kept only while a probe fails
 * @param evidence the results that a transition would list now, oldest first
 * @param nextCheck the earliest time at which the state could change without new input, or null if it cannot
 * @param revision the revision of the policy
 */
public record NodeExplanation(NodeTarget target, NodeRole role, NodeState state, Instant since, Cause cause,
        double flapScore, int majority, int zonesNeeded, List<View> views, List<LifeSign> lifeSigns,
        List<Evidence> evidence, @Nullable Instant nextCheck, NodePolicy policy, String revision) {

    public NodeExplanation {
        views = List.copyOf(views);
        lifeSigns = List.copyOf(lifeSigns);
        evidence = List.copyOf(evidence);
    }

    /**
     * The results of one vantage point.
     *
     * @param observedAt the time of the newest result, or null if there is none
     * @param history the latest scheduled results, newest first: {@code OK} or a {@link FailureReason}
     * @param confirmations the number of re-probes since the last success that were refused or reset
     * @param exclusion why its failures do not count now, or null if they do
     * @param threshold the threshold for failures like the latest one, or null if there is no failure
     */
    public record View(Vote vote, @Nullable Instant observedAt, List<String> history, int confirmations,
            @Nullable String exclusion, @Nullable String threshold) {
        public View {
            history = List.copyOf(history);
        }
    }
}
