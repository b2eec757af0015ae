package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.decision.state.WriteBlock;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.operator.OverridesInForce;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the gates may read to decide on one action.
 *
 * <p>
 * An action is either {@link Automatic} or {@link Manual}, and it either moves traffic ({@link Move}) or replaces a
 * node ({@link NodeAction}). The four records are the four combinations.
 */
public sealed interface GateContext {

    DecisionState state();

    DecisionPolicy policy();

    Instant now();

    Action action();

    /**
     * Returns the names of the affected node, clusters or service. A hold or a disarm on any of them stops the action.
     */
    List<String> subjects();

    /** Returns the names of the cluster or service that an operator can arm to take the action out of dry run. */
    List<String> armingNames();

    /** Returns the clusters whose health the gates depend on: one for a replacement, and both for a traffic move. */
    List<ClusterId> clusters();

    default OverridesInForce overrides() {
        return new OverridesInForce(state().overrides(), now());
    }

    /**
     * Returns the periods in which the pipeline was not running. They do not count toward a wait that began with a
     * decision, such as a cool-down.
     */
    default Gaps gaps() {
        return state().clock().gaps();
    }

    /**
     * Returns the periods in which the pipeline was not evaluating this cluster. They do not count toward a wait that
     * began with a health transition, such as {@code replaceAfter}.
     */
    default Gaps gaps(ClusterId cluster) {
        return state().clock().gaps(cluster);
    }

    default SafetyPolicy safety() {
        return policy().safety();
    }

    /** An action that responds to a fault, without an operator command. */
    sealed interface Automatic extends GateContext {

        Fault fault();

        @Override
        default Action action() {
            return fault().action();
        }

        default ClusterSituation cluster() {
            return state().cluster(fault().cluster());
        }

        /**
         * Returns the time from which {@code replaceAfter} and {@code failOverAfter} run. This is the first failure, or
         * the end of the last hold or other stop if that is later, because failures during a hold do not count.
         */
        default Instant failingSince() {
            var firstFailure = fault().firstFailureAt();
            var stopEnded = state().lastStopEnded(action(), subjects()).orElse(firstFailure);
            return stopEnded.isAfter(firstFailure) ? stopEnded : firstFailure;
        }
    }

    /** An action that moves the traffic of a service, in either direction. */
    sealed interface Move extends GateContext {

        Service service();

        ClusterId from();

        /** Returns the cluster that the traffic would leave. */
        default ClusterSituation source() {
            return state().cluster(from());
        }

        @Override
        default List<String> armingNames() {
            return List.of(service().id().value(), from().value());
        }

        /** Returns whether the traffic leaves the cluster because its search error rate is too high. */
        default boolean isForShare() {
            return false;
        }

        default ClusterId to() {
            return service().other(from());
        }

        @Override
        default List<String> subjects() {
            return List.of(service().id().value(), from().value(), to().value());
        }

        @Override
        default List<ClusterId> clusters() {
            return List.of(from(), to());
        }
    }

    /** An action that terminates the instance of a node. */
    sealed interface NodeAction extends GateContext {

        NodeSituation node();

        ClusterSituation cluster();

        /** Returns how many master-eligible nodes the node's cluster has up, and how many it needs for a quorum. */
        Voters voters();

        /** Returns the gate that an operator has overridden for this one request, or null. */
        @Nullable
        GateName overridden();

        /**
         * Returns the command to request. Call this only after the gates have passed, because it throws for a node
         * without an Auto Scaling group.
         */
        default Command.ReplaceInstance command() {
            var target = node().target();
            return new Command.ReplaceInstance(target.node(), Objects.requireNonNull(target.autoScalingGroup()),
                    target.incarnation(), overridden());
        }

        FactUse factUse();

        /** Returns the names of other data nodes that are not UP but do not block the action. */
        SortedSet<String> excused();

        /** Returns whether this action continues the given operation. That operation then does not block it. */
        boolean continues(Operation operation);

        @Override
        default List<String> armingNames() {
            return List.of(clusterId().value());
        }

        default ClusterId clusterId() {
            return node().target().node().cluster();
        }

        @Override
        default List<String> subjects() {
            return List.of(clusterId().value(), node().target().node().toString());
        }

        @Override
        default List<ClusterId> clusters() {
            return List.of(clusterId());
        }

        /**
         * Returns the other expected data nodes of the cluster. Nodes on the same EC2 instance, and on instances that
         * are leaving their Auto Scaling group, are omitted.
         */
        default List<NodeSituation> otherDataNodes() {
            return cluster().nodes()
                    .values()
                    .stream()
                    .filter(other -> other.expected() && other.target().holdsData())
                    .filter(other -> !other.target().node().equals(node().target().node()))
                    .filter(other -> !other.target().incarnation().equals(node().target().incarnation()))
                    .filter(other -> instance(other.target().incarnation()).map(ScalingInstance::stays).orElse(true))
                    .toList();
        }

        /** Returns the other nodes, of any cluster, that run on the same instance. */
        default List<NodeSituation> neighbours() {
            return state().clusters()
                    .values()
                    .stream()
                    .flatMap(cluster -> cluster.nodes().values().stream())
                    .filter(other -> other.expected() && !other.target().node().equals(node().target().node()))
                    .filter(other -> other.target().incarnation().equals(node().target().incarnation()))
                    .toList();
        }

        /** Returns what EC2 and Auto Scaling report about an instance. Empty if that is unknown or too old. */
        default Optional<ScalingInstance> instance(String id) {
            return factUse() == FactUse.OFF ? Optional.empty() : state().facts(clusterId()).instance(id, now());
        }
    }

    /** The automatic replacement of the instance of a node that is DOWN. */
    record Replacement(DecisionState state, DecisionPolicy policy, Fault fault, NodeSituation node, Voters voters,
            Instant now) implements Automatic, NodeAction {

        @Override
        public ClusterSituation cluster() {
            return state.cluster(fault.cluster());
        }

        @Override
        public FactUse factUse() {
            return safety().facts();
        }

        /** Returns whether a majority of the vantage points has read from EC2 that the instance has failed. */
        boolean isInstanceLost() {
            String id = node.target().incarnation();
            var instance = instance(id).orElse(null);
            return instance != null && instance.machine().hasFailed()
                    && state.facts(clusterId()).isLossConfirmed(id, EvidenceGates.nodeBallot(this).majority());
        }

        /**
         * Returns whether the operation is an earlier attempt for the same fault, whose effect is unknown. It does not
         * block this replacement, because the next action request reads that effect from AWS.
         */
        @Override
        public boolean continues(Operation operation) {
            return operation.answers(fault.key());
        }

        /**
         * Returns the failing data nodes that were part of the same storm as this node when an operator resumed
         * replacements.
         */
        @Override
        public SortedSet<String> excused() {
            var excused = new TreeSet<String>();
            var storm = state.freeze(Freeze.Kind.STORM, fault.cluster().value()).orElse(null);
            if (storm == null || !storm.nodes().contains(fault.name())) {
                return excused;
            }
            for (var other : otherDataNodes()) {
                String name = other.target().node().name();
                if (!other.holdsDataUp() && storm.nodes().contains(name)) {
                    excused.add(name);
                }
            }
            return excused;
        }

        @Override
        public @Nullable GateName overridden() {
            return fault.judgement().overridden();
        }
    }

    /**
     * The automatic failover of a service away from a cluster that has failed.
     *
     * @param cluster the real state of that cluster, or the state that a readiness check assumes
     */
    record Failover(DecisionState state, DecisionPolicy policy, Fault fault, Service service, ClusterSituation cluster,
            Instant now) implements Automatic, Move {
        @Override
        public ClusterSituation source() {
            return cluster;
        }

        @Override
        public ClusterId from() {
            return fault.cluster();
        }

        public FailoverPolicy failover() {
            return policy.failover(service);
        }

        @Override
        public boolean isForShare() {
            return cluster().state() == ClusterState.DEGRADED && failover().leavesAt(cluster().searches());
        }
    }

    /** An action that an operator has requested with a command. */
    sealed interface Manual extends GateContext {}

    /** A switch of a service that an operator has requested. */
    record ManualSwitch(DecisionState state, DecisionPolicy policy, Service service, ClusterId from, Instant now)
            implements Manual, Move {

        @Override
        public Action action() {
            return Action.FAIL_OVER;
        }

        /**
         * Says what an operator must do so that the new cluster catches up. Empty if no such step is known, or if the
         * old cluster has failed or lost data, because it then cannot be copied.
         */
        public Optional<String> describeRepair() {
            var problems = state.comparisons()
                    .replication(service, to())
                    .stream()
                    .flatMap(known -> known.reading().problems().stream())
                    .map(ReplicationReading.Problem::state)
                    .toList();
            if (source().isLost() || problems.contains(ReplicationReading.State.SOURCE_LOST)) {
                return Optional.empty();
            }
            boolean isFenced = state.isFenced(service.id(), to());
            if (isFenced && state.cluster(to()).state() != ClusterState.FAILED) {
                return Optional.of(to() + " is fenced, so it cannot catch up yet. Restart any application that still "
                        + "tries to write to it. The fence then lifts by itself, or with: "
                        + CommandLine.of(new Remedy.Unblock(service.id())));
            }
            if (!isFenced && state.writeBlocks().contains(WriteBlock.key(service.id(), to()))) {
                return Optional.of(
                        to() + " has a write block of an earlier switch, so it cannot catch up. To remove it first: "
                                + CommandLine.of(new Remedy.Unblock(service.id())));
            }
            if (problems.contains(ReplicationReading.State.WRITTEN)
                    || problems.contains(ReplicationReading.State.STOPPED)) {
                return Optional.of(to() + " cannot catch up without a rewind, which saves the writes that only " + to()
                        + " has. Restart any application that still writes to " + to() + ", and then run: "
                        + CommandLine.of(new Remedy.Rewind(service.id())));
            }
            if (problems.contains(ReplicationReading.State.REWINDING)) {
                return Optional.of(state.cluster(to()).state() == ClusterState.FAILED
                        ? to() + " is FAILED, so repair it first. Evenkeel then rewinds it, and it catches up."
                        : to() + " has no write block now, and catches up when its rewind has ended. Repeat the command "
                                + "in half a minute. If 'evenkeel status' shows no progress, restart any application "
                                + "that still writes to " + to() + ".");
            }
            return Optional.empty();
        }
    }

    /** A replacement of a node's instance that an operator has requested. */
    record ManualReplacement(DecisionState state, DecisionPolicy policy, NodeSituation node, String commandId,
            Instant now) implements Manual, NodeAction {

        /** Returns whether the node is proven to be dead. In all other cases it may be alive. */
        public boolean isDead() {
            return node.state() == NodeState.DOWN && node.cause().mayFollow() == Consequence.REPLACE;
        }

        /** Returns whether the shards are moved off the node first. */
        public boolean drains() {
            return !isDead() && node.target().holdsData();
        }

        @Override
        public Action action() {
            return Action.REPLACE_INSTANCE;
        }

        @Override
        public ClusterSituation cluster() {
            return state.cluster(clusterId());
        }

        @Override
        public Voters voters() {
            return cluster().voters();
        }

        @Override
        public @Nullable GateName overridden() {
            return null;
        }

        /**
         * Always requires cluster facts. A live node or a master is never terminated without them, whatever the policy
         * allows for dead data nodes.
         */
        @Override
        public FactUse factUse() {
            return FactUse.REQUIRED;
        }

        @Override
        public SortedSet<String> excused() {
            return Collections.emptySortedSet();
        }

        @Override
        public boolean continues(Operation operation) {
            return operation.id().equals(commandId);
        }
    }
}
