package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.health.event.NodeState;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The test's own record of failing nodes and resumed storms, to check the rules against. */
final class StormBook {

    private static final Set<NodeState> BAD = EnumSet.of(NodeState.DOWN, NodeState.UNREACHABLE);

    private final DecisionWorld world;
    private final Map<NodeId, NodeState> states = new HashMap<>();
    private final Map<ClusterId, Set<NodeId>> resumed = new HashMap<>();
    private int allowed;

    StormBook(DecisionWorld world) {
        this.world = world;
    }

    void node(ClusterId cluster, String zone, String name, NodeState to) {
        var node = new NodeId(cluster, name);
        states.put(node, to);
        if (to == NodeState.UP) {
            resumed.computeIfAbsent(cluster, _ -> new HashSet<>()).remove(node);
        }
        world.node(cluster, zone, name, to);
    }

    /** Resumes after the open storm, and says whether there was one. */
    boolean resume(ClusterId cluster) {
        boolean hadStorm = hasStorm(cluster);
        if (hadStorm) {
            var bad = new HashMap<>(states);
            bad.entrySet()
                    .removeIf(entry -> !entry.getKey().cluster().equals(cluster) || !BAD.contains(entry.getValue()));
            resumed.put(cluster, new HashSet<>(bad.keySet()));
            world.resume(cluster.value());
        }
        return hadStorm;
    }

    private boolean hasStorm(ClusterId cluster) {
        return world.published(Stop.class)
                .stream()
                .filter(stop -> stop.subject().equals(cluster + "/*"))
                .reduce((_, next) -> next)
                .filter(stop -> stop.status() == Stop.Status.IMPOSED)
                .isPresent();
    }

    void isAllowed(NodeId node) {
        assertThat(hasStorm(node.cluster())).as("an open storm").isFalse();
        var missing = new HashSet<NodeId>();
        states.forEach((other, state) -> {
            if (other.cluster().equals(node.cluster()) && !other.equals(node) && state != NodeState.UP) {
                missing.add(other);
            }
        });
        if (!missing.isEmpty()) {
            var allowedNodes = resumed.getOrDefault(node.cluster(), Set.of());
            assertThat(allowedNodes).as("resumed nodes, with %s and %s", node, missing)
                    .contains(node)
                    .containsAll(missing);
            allowed++;
        }
    }

    /** Number of allowed requests while other nodes were missing. */
    int allowed() {
        return allowed;
    }
}
