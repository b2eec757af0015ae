package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import java.time.Instant;

/**
 * The newest transition of a node that is not healthy, as far as alerts need it.
 *
 * @param since when it came into this state
 * @param dead whether its process is gone or hangs, and not only answers with errors
 * @param watched whether agents probe it
 * @param inGroup whether an Auto Scaling group can replace it
 */
public record KnownNode(NodeId node, String zone, boolean masterEligible, NodeState state, Instant since, boolean dead,
        Instant firstFailureAt, String incident, String reason, Voters voters, boolean watched, boolean inGroup) {

    static KnownNode of(NodeTransition transition) {
        return new KnownNode(transition.node(), transition.target().zone(), transition.target().masterEligible(),
                transition.to(), transition.at(),
                transition.to() == NodeState.DOWN && transition.cause().mayFollow() == Consequence.REPLACE,
                transition.firstFailureAt(), IncidentId.of(transition).toString(), transition.reason(),
                transition.voters(), transition.target().isWatched(), transition.target().autoScalingGroup() != null);
    }

    KnownNode with(Voters next) {
        return new KnownNode(node, zone, masterEligible, state, since, dead, firstFailureAt, incident, reason, next,
                watched, inGroup);
    }
}
