package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import java.time.Instant;

/**
 * The state of a node since its last transition.
 *
 * @param since start of the state, not of a later transition from DOWN to DOWN
 * @param version of the last transition, 0 before the first
 * @param cause of the last transition
 */
public record CurrentState(NodeState state, Instant since, long version, Cause cause) {

    CurrentState after(NodeTransition transition) {
        return new CurrentState(transition.to(), transition.to() == state ? since : transition.at(),
                transition.version(), transition.cause());
    }
}
