package io.evenkeel.admin;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Orders that change which nodes and clusters Evenkeel expects. They fail in the same ways as {@link Orders}. */
public final class TargetOrders {
    private static final Set<NodeState> SILENT = EnumSet.of(NodeState.DOWN, NodeState.UNKNOWN, NodeState.JOINING);
    private static final int TIMEOUT_SECONDS = 15;

    private final FleetView fleet;
    private final Orders orders;
    private final Supplier<EventPublisher> publishers;

    TargetOrders(FleetView fleet, Orders orders, Supplier<EventPublisher> publishers) {
        this.fleet = fleet;
        this.orders = orders;
        this.publishers = publishers;
    }

    /** Retires a node that is dead, or a cluster that is no longer configured. Returns its name. */
    public String retire(Subject subject, Author by) throws InterruptedException {
        return subject instanceof Subject.Node ? retireNode(subject, by) : retireCluster(subject.toString(), by);
    }

    private String retireNode(Subject subject, Author by) throws InterruptedException {
        var target = new OrderSubjects(fleet).findNode(subject);
        refuseIfAlive(target.node());
        publish(List.of(target.withPhase(Phase.RETIRED)), "retire " + target.node(), by);
        return target.node().toString();
    }

    private void refuseIfAlive(NodeId node) {
        var state = fleet.node(node).map(NodeStatus::state).orElse(NodeState.UNKNOWN);
        if (!SILENT.contains(state)) {
            throw new OrderRefusedException(node + " is " + state + ". Stop it, and retire it when it is DOWN");
        }
        if (fleet.members(node.cluster()).contains(node.name())) {
            throw new OrderRefusedException("the elected master lists " + node + " as a member. Stop the node first");
        }
    }

    private String retireCluster(String name, Author by) throws InterruptedException {
        if (fleet.config().hasCluster(name)) {
            throw new OrderRefusedException(name + " is still in the configuration. First remove it from the files of"
                    + " all processes, or run adds it again");
        }
        if (fleet.newestPolicy().map(policy -> policy.clusters().containsKey(name)).orElse(true)) {
            throw new OrderRefusedException(name + " is still in the policy in force. Check that your configuration"
                    + " file is up to date, then type: " + CommandLine.of(new Remedy.PublishPolicy(null)));
        }
        var cluster = fleet.clusterTarget(name)
                .orElseThrow(() -> new OrderRefusedException("there is no cluster '" + name + "'"))
                .cluster();
        // First its nodes, so that none of them is judged without vantages.
        var changes = new ArrayList<Target>(retiredNodes(cluster));
        changes.add(new ClusterExpected(cluster, List.of(), ClusterUuids.NONE));
        publish(changes, "retire " + name, by);
        return name;
    }

    /** Accepts the new cluster at the addresses of an old one. Returns its UUID, or empty if there is no new one. */
    public Optional<String> accept(String cluster, Author by) throws InterruptedException {
        var known = fleet.clusterTarget(cluster)
                .orElseThrow(() -> new OrderRefusedException("run has not found a cluster '" + cluster
                        + "'. Check the name, and the installation:  " + CommandLine.of(new Remedy.Diagnose())));
        if (known.uuids().found() == null) {
            return Optional.empty();
        }
        var changes = new ArrayList<Target>(retiredNodes(known.cluster()));
        // First, so that discovery does not add the old nodes again.
        changes.addFirst(new ClusterExpected(known.cluster(), known.vantages(), known.uuids().accept()));
        publish(changes, "accept the cluster " + known.uuids().found() + " as " + cluster, by);
        return Optional.of(known.uuids().found());
    }

    private List<NodeTarget> retiredNodes(ClusterId cluster) {
        return fleet.nodeTargets()
                .stream()
                .filter(target -> target.node().cluster().equals(cluster) && target.phase() != Phase.RETIRED)
                .map(target -> target.withPhase(Phase.RETIRED))
                .toList();
    }

    private void publish(List<Target> changes, String order, Author by) throws InterruptedException {
        // First, so that no change is without its author.
        orders.note("ordered to " + order, by);
        try (var publisher = publishers.get()) {
            for (var change : changes) {
                publisher.send(fleet.config().topics().targets(), change)
                        .toCompletableFuture()
                        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException failed) {
            String why = failed.getCause() == null
                    ? "no answer within " + TIMEOUT_SECONDS + " s"
                    : KafkaFailures.text(failed.getCause());
            throw new NotAcknowledgedException("Kafka did not acknowledge the change. Run the command again: " + why,
                    failed);
        }
    }
}
