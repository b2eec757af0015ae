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

/**
 * Operator commands that change which nodes and clusters Evenkeel expects. They throw the same exceptions as
 * {@link OperatorActions}.
 */
public final class TargetOperations {
    private static final Set<NodeState> SILENT = EnumSet.of(NodeState.DOWN, NodeState.UNKNOWN, NodeState.JOINING);
    private static final int TIMEOUT_SECONDS = 15;

    private final FleetView fleet;
    private final OperatorActions operatorActions;
    private final Supplier<EventPublisher> publishers;

    TargetOperations(FleetView fleet, OperatorActions operatorActions, Supplier<EventPublisher> publishers) {
        this.fleet = fleet;
        this.operatorActions = operatorActions;
        this.publishers = publishers;
    }

    /** Retires a dead node, or a cluster that is no longer configured, and returns its name. */
    public String retire(Subject subject, Author by) throws InterruptedException {
        return subject instanceof Subject.Node ? retireNode(subject, by) : retireCluster(subject.toString(), by);
    }

    private String retireNode(Subject subject, Author by) throws InterruptedException {
        var target = new SubjectValidator(fleet).findNode(subject);
        refuseIfAlive(target.node());
        publish(List.of(target.withPhase(Phase.RETIRED)), "retire " + target.node(), by);
        return target.node().toString();
    }

    private void refuseIfAlive(NodeId node) {
        var state = fleet.node(node).map(NodeStatus::state).orElse(NodeState.UNKNOWN);
        if (!SILENT.contains(state)) {
            throw new CommandRejectedException(node + " is " + state + ". Stop it, and retire it when it is DOWN");
        }
        if (fleet.members(node.cluster()).contains(node.name())) {
            throw new CommandRejectedException(
                    "the elected master lists " + node + " as a member. Stop the node first");
        }
    }

    private String retireCluster(String name, Author by) throws InterruptedException {
        if (fleet.config().hasCluster(name)) {
            throw new CommandRejectedException(
                    name + " is still in the configuration. First remove it from the files of"
                            + " all processes, or the pipeline adds it again");
        }
        if (fleet.newestPolicy().map(policy -> policy.clusters().containsKey(name)).orElse(true)) {
            throw new CommandRejectedException(name + " is still in the policy in force. Check that your configuration"
                    + " file is up to date, then type: " + CommandLine.of(new Remedy.PublishPolicy(null)));
        }
        var cluster = fleet.clusterTarget(name)
                .orElseThrow(() -> new CommandRejectedException("there is no cluster '" + name + "'"))
                .cluster();
        // Retire the nodes first, so that none of them is evaluated without vantage points.
        var changes = new ArrayList<Target>(retiredNodes(cluster));
        changes.add(new ClusterExpected(cluster, List.of(), ClusterUuids.NONE));
        publish(changes, "retire " + name, by);
        return name;
    }

    /**
     * Accepts a cluster with a new UUID that responds at the addresses of the known cluster, and retires the old nodes.
     * Returns the new UUID, or empty if no such cluster was found.
     */
    public Optional<String> accept(String cluster, Author by) throws InterruptedException {
        var known = fleet.clusterTarget(cluster)
                .orElseThrow(() -> new CommandRejectedException("the pipeline has not found a cluster '" + cluster
                        + "'. Check the name, and the installation:  " + CommandLine.of(new Remedy.Diagnose())));
        if (known.uuids().found() == null) {
            return Optional.empty();
        }
        var changes = new ArrayList<Target>(retiredNodes(known.cluster()));
        // Publish the cluster first, so that discovery does not add the old nodes again.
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

    private void publish(List<Target> changes, String request, Author by) throws InterruptedException {
        // Publish the audit note before the changes to the targets topic, so that every change has a recorded author.
        operatorActions.note("requested to " + request, by);
        try (var publisher = publishers.get()) {
            for (var change : changes) {
                publisher.send(fleet.config().topics().targets(), change)
                        .toCompletableFuture()
                        .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException failed) {
            String why = failed.getCause() == null
                    ? "no response within " + TIMEOUT_SECONDS + " s"
                    : KafkaFailures.text(failed.getCause());
            throw new NotAcknowledgedException("Kafka did not acknowledge the change. Run the command again: " + why,
                    failed);
        }
    }
}
