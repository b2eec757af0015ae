package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a node, as its newest transition reported it.
 *
 * @param firstFailureAt start of the failures that justify the current consequence; {@code replaceAfter} runs from here
 * @param votes of the vantages; empty unless the node is DOWN
 * @param failsAlive whether it fails although its process may run; kept while the node is UNKNOWN
 */
public record NodeSituation(NodeTarget target, NodeState state, Instant since, long version, Instant firstFailureAt,
        Cause cause, List<Vote> votes, boolean failsAlive) {

    public NodeSituation {
        votes = List.copyOf(votes);
    }

    static NodeSituation after(@Nullable NodeSituation before, NodeTransition transition) {
        return new NodeSituation(transition.target(), transition.to(), transition.at(), transition.version(),
                failingSince(before, transition), transition.cause(),
                transition.to() == NodeState.DOWN ? transition.votes() : List.of(), failsAlive(before, transition));
    }

    private static boolean failsAlive(@Nullable NodeSituation before, NodeTransition transition) {
        return switch (transition.to()) {
            case UNREACHABLE -> true;
            case DOWN -> transition.cause().mayFollow() != Consequence.REPLACE;
            case UNKNOWN -> before != null && before.failsAlive;
            case JOINING, UP, SUSPECT, RECOVERING, FLAPPING, DRAINING, RETIRED -> false;
        };
    }

    /** A node that was overloaded for an hour and dies now has failed since now. */
    private static Instant failingSince(@Nullable NodeSituation before, NodeTransition transition) {
        if (before != null && before.growsWorseBy(transition)) {
            return transition.at();
        }
        if (before == null || !before.bad() || !isBad(transition.to())) {
            return transition.firstFailureAt();
        }
        return before.firstFailureAt.isAfter(transition.firstFailureAt())
                ? before.firstFailureAt
                : transition.firstFailureAt();
    }

    /**
     * Whether the waiting time before a replacement starts again: if the new failure allows a stronger action than the
     * old one, or if a node goes DOWN that was last seen failing but alive. An operator may be rebooting that node.
     */
    public boolean growsWorseBy(NodeTransition transition) {
        return (failsAlive && state != NodeState.DOWN && transition.to() == NodeState.DOWN)
                || (bad() && isBad(transition.to()) && transition.cause().mayFollow().compareTo(cause.mayFollow()) > 0);
    }

    private static boolean isBad(NodeState state) {
        return state == NodeState.DOWN || state == NodeState.UNREACHABLE;
    }

    /** Whether the node should be running. Only these are counted. */
    public boolean expected() {
        return state.isExpected();
    }

    /** DOWN or UNREACHABLE. */
    public boolean bad() {
        return isBad(state);
    }

    public boolean holdsDataUp() {
        return state == NodeState.UP && target.holdsData();
    }
}
