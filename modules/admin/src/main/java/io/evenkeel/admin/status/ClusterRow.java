package io.evenkeel.admin.status;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.facts.ClusterFacts.Allocation;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster and its expected nodes.
 *
 * @param since null if the HEALTH application has not evaluated the cluster yet
 * @param searches null if searches are not measured
 * @param shards null unless an agent has read the shard allocation recently
 */
public record ClusterRow(String name, ClusterState state, @Nullable Instant since, String reason, Voters voters,
        @Nullable SearchQuality searches, List<Node> nodes, @Nullable Allocation shards) {
    private static final Set<NodeState> FAILING =
            Set.of(NodeState.SUSPECT, NodeState.DOWN, NodeState.UNREACHABLE, NodeState.FLAPPING);
    private static final String NOT_JUDGED = "it has no probe result yet";

    /**
     * One expected node.
     *
     * @param since null if the HEALTH application has not evaluated the node yet
     */
    public record Node(String name, NodeState state, @Nullable Instant since, String zone, List<String> roles,
            String reason) {
        private static Node missing(Operation.Replacement replacement, List<NodeTarget> targets) {
            var id = replacement.command().node();
            var old = targets.stream().filter(target -> target.node().equals(id)).findFirst();
            return new Node(id.name(), NodeState.DOWN, replacement.progress().startedAt(),
                    old.map(NodeTarget::zone).orElse(NodeTarget.UNKNOWN_ZONE),
                    old.map(NodeTarget::roles).orElse(List.of()), "is being replaced: " + replacement.step().text());
        }

        private static Node of(NodeTarget target, @Nullable NodeStatus status) {
            String name = target.node().name();
            return status == null
                    ? new Node(name, NodeState.UNKNOWN, null, target.zone(), target.roles(), NOT_JUDGED)
                    : new Node(name, status.state(), status.since(), target.zone(), target.roles(), status.reason());
        }
    }

    /**
     * Lists all configured clusters and their expected nodes, so that a cluster or a node without a state appears as
     * UNKNOWN instead of being omitted.
     */
    public static List<ClusterRow> list(FleetView fleet) {
        return list(fleet.config().clusters(), fleet.clusters(), fleet.nodeTargets(), fleet.nodes());
    }

    /**
     * Like {@link #list(FleetView)}, but adds the shard allocation, and each node that a replacement has removed and
     * not yet brought back.
     */
    static List<ClusterRow> list(FleetView fleet, DecisionSnapshot decision) {
        var missing = decision.state()
                .operations(Operation.Replacement.class)
                .stream()
                .filter(each -> each.step() == OperationStep.TERMINATING || each.step() == OperationStep.LAUNCHING)
                .toList();
        var targets = fleet.nodeTargets();
        return list(fleet.config().clusters(), fleet.clusters(), targets, fleet.nodes()).stream()
                .map(row -> row.with(missing, targets, decision))
                .toList();
    }

    private ClusterRow with(List<Operation.Replacement> missing, List<NodeTarget> targets, DecisionSnapshot decision) {
        var id = new ClusterId(name);
        var gone = missing.stream()
                .filter(each -> each.cluster().equals(id))
                .map(each -> Node.missing(each, targets))
                .filter(old -> nodes.stream().noneMatch(node -> node.name().equals(old.name())));
        var known = decision.state().facts(id);
        boolean isFresh = !state.isLost() && known.isFresh(FactGroup.ALLOCATION, decision.asOf());
        return new ClusterRow(name, state, since, reason, voters, searches,
                Stream.concat(nodes.stream(), gone).toList(), isFresh ? known.facts().allocation() : null);
    }

    /** Returns a text such as {@code yellow, with 3 unassigned shards}, or empty if the status is green or unknown. */
    public Optional<String> describeMissingShards() {
        return Optional.ofNullable(shards)
                .filter(known -> known.status() == ClusterView.HealthStatus.YELLOW
                        || known.status() == ClusterView.HealthStatus.RED)
                .map(known -> known.status().name().toLowerCase(Locale.ROOT) + ", with "
                        + Plural.of(known.unassigned(), "unassigned shard"));
    }

    static List<ClusterRow> list(List<ClusterId> configured, List<ClusterStatus> clusters, List<NodeTarget> targets,
            List<NodeStatus> nodes) {
        var clusterStates = clusters.stream()
                .filter(status -> status.state() != ClusterState.RETIRED)
                .collect(Collectors.toMap(ClusterStatus::cluster, status -> status, (first, _) -> first));
        var nodeStates = nodes.stream()
                .collect(Collectors.toMap(status -> status.target().node(), status -> status, (first, _) -> first));
        var expected = targets.stream()
                .filter(target -> target.phase() == NodeTarget.Phase.EXPECTED)
                .collect(Collectors.groupingBy(target -> target.node().cluster()));
        return Stream.concat(configured.stream(), clusterStates.keySet().stream())
                .distinct()
                .map(id -> of(id, clusterStates.get(id), expected.getOrDefault(id, List.of()), nodeStates))
                .sorted(Comparator.comparing(ClusterRow::name))
                .toList();
    }

    private static ClusterRow of(ClusterId id, @Nullable ClusterStatus status, List<NodeTarget> targets,
            Map<NodeId, NodeStatus> states) {
        Function<NodeTarget, Node> row = target -> Node.of(target, states.get(target.node()));
        var nodes = targets.stream().map(row).filter(node -> node.state().isExpected()).toList();
        // Count the master-eligible nodes from their current states, because the count in the cluster's status dates
        // from its last transition.
        var voters = Voters.count(targets.stream().filter(NodeTarget::isVoter).map(row).map(Node::state));
        return status == null
                ? new ClusterRow(id.value(), ClusterState.UNKNOWN, null, NOT_JUDGED, voters, null, nodes, null)
                : new ClusterRow(id.value(), status.state(), status.since(), status.reason(), voters, status.searches(),
                        nodes, null);
    }

    public List<Node> nodesNotUp() {
        return nodes.stream().filter(node -> node.state() != NodeState.UP).toList();
    }

    boolean mostNodesFail() {
        return 2 * nodes.stream().filter(node -> FAILING.contains(node.state())).count() > nodes.size();
    }

    public int nodesUp() {
        return nodes.size() - nodesNotUp().size();
    }

    public boolean isNormal() {
        return state == ClusterState.HEALTHY && nodesNotUp().isEmpty();
    }
}
