package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Rule 10: alert early, act later. An alert fires as soon as ALERT has read the transition to DOWN. While DECISION
 * knows a node as DOWN, the node has an open fault, whatever was held and released meanwhile.
 */
final class EarlyAlertRule extends Rule {

    private static final Set<NodeState> BAD_NODE =
            EnumSet.of(NodeState.DOWN, NodeState.UNREACHABLE, NodeState.FLAPPING, NodeState.UNKNOWN);
    private static final Set<ClusterState> BAD_CLUSTER =
            EnumSet.of(ClusterState.FAILED, ClusterState.QUORUM_LOST, ClusterState.DEGRADED, ClusterState.UNKNOWN);

    private final Set<String> firing = new HashSet<>();
    private final Map<NodeId, Long> versions = new HashMap<>();
    private final Set<NodeId> down = new HashSet<>();

    EarlyAlertRule() {
        super(10, "alert early, act later; nothing pending is lost");
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.Alerted(var alert) -> {
                if (alert.status() == Alert.Status.FIRING) {
                    firing.add(alert.subject());
                } else {
                    firing.remove(alert.subject());
                }
            }
            case PipelineEvent.AlertsUpdated(var input, _) -> input.ifPresent(this::checkAlerted);
            case PipelineEvent.InputRead(DecisionInput.NodeChanged(var transition)) -> {
                if (versions.getOrDefault(transition.node(), 0L) < transition.version()) {
                    versions.put(transition.node(), transition.version());
                    var _ = transition.to() == NodeState.DOWN
                            ? down.add(transition.node())
                            : down.remove(transition.node());
                }
            }
            case PipelineEvent.DecisionStored(var state) -> down.stream()
                    .filter(node -> !isPending(node, state))
                    .forEach(node -> violated(node + " is DOWN and has no open fault"));
            default -> {
                // Changes no alert.
            }
        }
    }

    private void checkAlerted(DecisionInput input) {
        switch (input) {
            case DecisionInput.NodeChanged(var transition) ->
                require(!BAD_NODE.contains(transition.to()) || firing.contains(transition.node().toString()),
                        transition.node() + " is " + transition.to() + " and has no alert");
            case DecisionInput.ClusterChanged(var transition) ->
                require(!BAD_CLUSTER.contains(transition.to()) || firing.contains(transition.cluster().value()),
                        transition.cluster() + " is " + transition.to() + " and has no alert");
            default -> {
                // Needs no alert.
            }
        }
    }

    private static boolean isPending(NodeId node, DecisionState state) {
        return state.faults()
                .values()
                .stream()
                .anyMatch(fault -> fault.cluster().equals(node.cluster()) && fault.name().equals(node.name()));
    }
}
