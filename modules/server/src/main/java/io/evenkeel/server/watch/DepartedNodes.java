package io.evenkeel.server.watch;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.probe.facts.ClusterLayout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Finds the nodes that were replaced or removed. A real installation learns that from AWS, which {@code watch} does not
 * use.
 */
final class DepartedNodes {

    /**
     * A node counts as departed only after it has been DOWN for this long. That is long enough for a reboot, and for
     * the alert about the node to be sent.
     */
    static final Duration DOWN_FOR = Duration.ofMinutes(5);

    private DepartedNodes() {}

    /**
     * Returns the nodes that have been DOWN for at least {@link #DOWN_FOR}, and that the cluster no longer needs.
     *
     * @param nodes the nodes of the cluster that the layout describes
     */
    static List<NodeId> of(List<NodeStatus> nodes, ClusterLayout layout, Instant now) {
        return nodes.stream()
                .filter(node -> node.state() == NodeState.DOWN && !now.isBefore(node.since().plus(DOWN_FOR)))
                .map(NodeStatus::target)
                .filter(target -> target.member().id() != null && !layout.needs(target.member().id()))
                .map(NodeTarget::node)
                .toList();
    }
}
