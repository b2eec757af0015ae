package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.NodeHealth;
import io.evenkeel.core.health.event.NodeState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 7: every transition reaches its topic, and versions have no gaps. The state that HEALTH stores matches its last
 * published transition, and DECISION receives each transition within 15 minutes.
 */
final class DeliveryRule extends Rule {

    private static final long DELIVERED_WITHIN = 15 * 60_000;

    private final Map<NodeId, Newest> written = new HashMap<>();
    private final Map<NodeId, Long> received = new HashMap<>();
    private final Map<ClusterId, Long> clusters = new HashMap<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private record Newest(long version, NodeState state) {}

    private record Waiting(NodeId node, long version, long since) {}

    DeliveryRule() {
        super(7, "every transition reaches its topic, versions unbroken");
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.NodeMoved(var transition) -> {
                var known = written.put(transition.node(), new Newest(transition.version(), transition.to()));
                follows(transition.node(), transition.previousVersion(), transition.version(),
                        known == null ? 0 : known.version());
                waiting.addLast(new Waiting(transition.node(), transition.version(), now));
            }
            case PipelineEvent.ClusterMoved(var transition) -> {
                var known = clusters.put(transition.cluster(), transition.version());
                follows(transition.cluster(), transition.previousVersion(), transition.version(),
                        known == null ? 0 : known);
            }
            case PipelineEvent.NodeStored(var node) -> stored(node);
            case PipelineEvent.InputRead(DecisionInput.NodeChanged(var transition)) -> {
                long known = received.getOrDefault(transition.node(), 0L);
                require(transition.version() <= known || transition.previousVersion() == known,
                        "DECISION receives version " + transition.version() + " of " + transition.node() + " after "
                                + known);
                received.merge(transition.node(), transition.version(), Math::max);
            }
            default -> {
                // Not a transition.
            }
        }
    }

    private void follows(Object what, long previous, long version, long known) {
        require(previous == known && version > known,
                what + " went from version " + previous + " to " + version + ", its topic ends with " + known);
    }

    private void stored(NodeHealth node) {
        var known = written.get(node.target().node());
        boolean same = known == null
                ? node.version() == 0
                : node.version() == known.version() && node.state() == known.state();
        // A new incarnation starts in JOINING and keeps the version.
        boolean joining = node.state() == NodeState.JOINING && known != null && node.version() == known.version();
        if (!same && !joining) {
            violated(node.target().node() + " is " + node.state() + " in version " + node.version()
                    + ", its topic ends with " + known);
        }
    }

    @Override
    void checkOverdue(long now) {
        while (!waiting.isEmpty()) {
            var oldest = waiting.peekFirst();
            if (received.getOrDefault(oldest.node(), 0L) < oldest.version()) {
                require(now - oldest.since() < DELIVERED_WITHIN,
                        "DECISION has not received version " + oldest.version() + " of " + oldest.node());
                return;
            }
            waiting.removeFirst();
        }
    }
}
