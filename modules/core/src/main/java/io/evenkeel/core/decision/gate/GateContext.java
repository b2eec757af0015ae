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
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.order.OrdersInForce;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the gates may look at to decide on one action. */
public sealed interface GateContext {

    DecisionState state();

    DecisionPolicy policy();

    Instant now();

    Action action();

    /** Names that an order may give to stop the action. */
    List<String> subjects();

    /** Names that an order may give to arm the action. */
    List<String> armingNames();

    /** Clusters whose state the answer depends on. */
    List<ClusterId> clusters();

    default OrdersInForce orders() {
        return new OrdersInForce(state().orders(), now());
    }

    /** What a wait does not count, if it began with a decision. */
    default Gaps gaps() {
        return state().clock().gaps();
    }

    /** What a wait does not count, if it began with a transition in this cluster. */
    default Gaps gaps(ClusterId cluster) {
        return state().clock().gaps(cluster);
    }

    default SafetyPolicy safety() {
        return policy().safety();
    }

    /** An action that answers a fault, without an order of a person. */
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
         * Since when the fault counts. {@code replaceAfter} and {@code failOverAfter} run from here: what happened
         * during a hold does not count.
         */
        default Instant failingSince() {
            var firstFailure = fault().firstFailureAt();
            return state().lastStopEnded(action(), subjects()).filter(firstFailure::isBefore).orElse(firstFailure);
        }
    }

    /** An action that moves the traffic of a service, in either direction. */
    sealed interface Move extends GateContext {

        Service service();

        ClusterId from();

        /** The cluster that the traffic would leave. */
        default ClusterSituation source() {
            return state().cluster(from());
        }

        @Override
        default List<String> armingNames() {
            return List.of(service().id().value(), from().value());
        }

        /** Whether traffic leaves a cluster because a share of its searches fails. */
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

    /** An action that ends the instance of a node. */
    sealed interface NodeAction extends GateContext {

        NodeSituation node();

        ClusterSituation cluster();

        /** Of its cluster. */
        Voters voters();

        /** The gate that a person has overridden for this one request. */
        @Nullable
        GateName overridden();

        /** Only after the gates have passed, which refuse a node without a group. */
        default Command.ReplaceInstance command() {
            var target = node().target();
            return new Command.ReplaceInstance(target.node(), Objects.requireNonNull(target.autoScalingGroup()),
                    target.incarnation(), overridden());
        }

        FactUse factUse();

        /** Names of other data nodes that are not UP and yet do not block. */
        SortedSet<String> excused();

        /** Whether this action continues that operation, which then does not block it. */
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

        /** The cluster's nodes on other machines that should hold data, and whose instances stay. */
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

        /** Nodes of any cluster that run on the same machine. */
        default List<NodeSituation> neighbours() {
            return state().clusters()
                    .values()
                    .stream()
                    .flatMap(cluster -> cluster.nodes().values().stream())
                    .filter(other -> other.expected() && !other.target().node().equals(node().target().node()))
                    .filter(other -> other.target().incarnation().equals(node().target().incarnation()))
                    .toList();
        }

        /** EC2's and Auto Scaling's word on an instance; empty while it is not known or too old. */
        default Optional<ScalingInstance> instance(String id) {
            return factUse() == FactUse.OFF ? Optional.empty() : state().facts(clusterId()).instance(id, now());
        }
    }

    /** May the instance of this node that is DOWN be replaced? */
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

        /** An earlier request whose effect is unknown: the next one reads it from AWS. */
        @Override
        public boolean continues(Operation operation) {
            return operation.answers(fault.key());
        }

        /** They and this node belong to one storm that a person has resumed. */
        @Override
        public SortedSet<String> excused() {
            var excused = new TreeSet<String>();
            state.freeze(Freeze.Kind.STORM, fault.cluster().value())
                    .map(Freeze::nodes)
                    .filter(nodes -> nodes.contains(fault.name()))
                    .ifPresent(nodes -> otherDataNodes().stream()
                            .filter(other -> !other.holdsDataUp())
                            .map(other -> other.target().node().name())
                            .filter(name -> nodes.contains(name))
                            .forEach(excused::add));
            return excused;
        }

        @Override
        public @Nullable GateName overridden() {
            return fault.judgement().overridden();
        }
    }

    /**
     * May this service's traffic leave the cluster that has failed?
     *
     * @param cluster as it is, or as it is assumed to be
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

    /** An action that a person has ordered. */
    sealed interface Ordered extends GateContext {}

    /** May a person move this service's traffic? */
    record OrderedSwitch(DecisionState state, DecisionPolicy policy, Service service, ClusterId from, Instant now)
            implements Ordered, Move {

        @Override
        public Action action() {
            return Action.FAIL_OVER;
        }
    }

    /** May a person replace this node's instance? */
    record OrderedReplacement(DecisionState state, DecisionPolicy policy, NodeSituation node, String orderId,
            Instant now) implements Ordered, NodeAction {

        /** Any other node may be alive. */
        public boolean isDead() {
            return node.state() == NodeState.DOWN && node.cause().mayFollow() == Consequence.REPLACE;
        }

        /** Whether its shards are moved away first. */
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

        /** A living node or a master is never ended without facts, whatever the policy allows for dead data nodes. */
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
            return operation.id().equals(orderId);
        }
    }
}
