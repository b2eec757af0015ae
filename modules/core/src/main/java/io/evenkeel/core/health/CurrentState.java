package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import java.time.Instant;
import java.util.List;

/**
 * The state of a node since its last transition.
 *
 * @param since when the node entered the state. A transition from DOWN to DOWN does not change it
 * @param version the version of the last transition, or 0 before the first
 * @param cause the cause of the last transition
 * @param downVoters the vantage points that voted DOWN in the last transition, if the node is DOWN
 */
public record CurrentState(NodeState state, Instant since, long version, Cause cause, List<String> downVoters) {
    public CurrentState {
        downVoters = List.copyOf(downVoters);
    }

    CurrentState after(NodeTransition transition) {
        return new CurrentState(transition.to(), transition.to() == state ? since : transition.at(),
                transition.version(), transition.cause(),
                transition.to() == NodeState.DOWN ? Ballot.downVoters(transition.votes()) : List.of());
    }
}
