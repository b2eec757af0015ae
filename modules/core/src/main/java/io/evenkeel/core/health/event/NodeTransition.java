package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import java.time.Instant;
import java.util.List;

/**
 * A change of the state of a node.
 *
 * @param target the node as it was expected at the time
 * @param at append time of the record that caused it
 * @param version of the node: max(previous + 1, append time in µs), so it grows even if the state is lost
 * @param previousVersion 0 for the first transition; a reader that knows another version has missed a transition
 * @param firstFailureAt first failure of the vantage that completed the majority, or of the first vantage if there is
 *     no majority; equals {@code at} if nothing failed
 * @param cause a change of the cause is a transition from DOWN to DOWN
 * @param reason one line
 * @param votes of each expected vantage
 * @param evidence at most 20 results, oldest first
 * @param voters of the cluster after this transition; {@link Voters#NONE} if the node is not master-eligible
 */
public record NodeTransition(NodeTarget target, NodeState from, NodeState to, Instant at, long version,
        long previousVersion, Instant firstFailureAt, Cause cause, String reason, List<Vote> votes,
        List<Evidence> evidence, String policyRevision, Voters voters) {

    public NodeTransition {
        votes = List.copyOf(votes);
        evidence = List.copyOf(evidence);
    }

    /** Of a node that is not master-eligible. */
    public NodeTransition(NodeTarget target, NodeState from, NodeState to, Instant at, long version,
            long previousVersion, Instant firstFailureAt, Cause cause, String reason, List<Vote> votes,
            List<Evidence> evidence, String policyRevision) {
        this(target, from, to, at, version, previousVersion, firstFailureAt, cause, reason, votes, evidence,
                policyRevision, Voters.NONE);
    }

    public NodeTransition with(Voters counted) {
        return new NodeTransition(target, from, to, at, version, previousVersion, firstFailureAt, cause, reason, votes,
                evidence, policyRevision, counted);
    }

    public NodeId node() {
        return target.node();
    }
}
