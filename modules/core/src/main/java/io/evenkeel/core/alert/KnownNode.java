package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.Proof;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an unhealthy node's latest transition that alerts need.
 *
 * @param since when the node entered this state
 * @param dead whether the process has exited or hangs, as opposed to responding with errors
 * @param symptom what is wrong with a node that responds to probes, or null if it does not respond
 * @param watched whether agents probe the node
 * @param inGroup whether an Auto Scaling group can replace the node
 * @param diedAtStart whether the node has died after its start, before it was UP. Null means false
 */
public record KnownNode(NodeId node, String zone, boolean masterEligible, NodeState state, Instant since, boolean dead,
        @Nullable FailureReason symptom, Instant firstFailureAt, String incident, String reason, Voters voters,
        boolean watched, boolean inGroup, @Nullable Boolean diedAtStart) {

    static KnownNode of(NodeTransition transition) {
        var symptom = transition.cause()
                .reasons()
                .stream()
                .filter(reason -> transition.cause().mayFollow() == Consequence.ALERT && !Proof.of(reason).isDeath())
                .findFirst()
                .orElse(null);
        // The reason of the transition counts votes for DOWN. That would mislead an operator about a node that still
        // responds, so prefer the summary of the latest failed probe.
        var seen = transition.evidence()
                .reversed()
                .stream()
                .filter(result -> symptom != null && !result.healthy())
                .map(Evidence::summary)
                .findFirst();
        return new KnownNode(transition.node(), transition.target().zone(), transition.target().masterEligible(),
                transition.to(), transition.at(),
                transition.to() == NodeState.DOWN && transition.cause().mayFollow() == Consequence.REPLACE, symptom,
                transition.firstFailureAt(), IncidentId.of(transition).toString(), seen.orElse(transition.reason()),
                transition.voters(), transition.target().isWatched(), transition.target().autoScalingGroup() != null,
                transition.from() == NodeState.JOINING
                        && Ballot.of(transition.votes(), Quorum.REPORTING, Vote::isCounted).decides(Ballot.DOWN));
    }

    KnownNode with(Voters next) {
        return new KnownNode(node, zone, masterEligible, state, since, dead, symptom, firstFailureAt, incident, reason,
                next, watched, inGroup, diedAtStart);
    }
}
