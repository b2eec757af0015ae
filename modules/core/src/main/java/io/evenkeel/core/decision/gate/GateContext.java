package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy.Facts.Use;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.order.OrdersInForce;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the gates may look at to decide on one action. */
public sealed interface GateContext {

    DecisionState state();

    DecisionPolicy policy();

    Instant now();

    Decision.Action action();

    /** Names that an order may give to stop the action. */
    List<String> subjects();

    /** Clusters whose state the answer depends on. */
    List<ClusterId> clusters();

    default OrdersInForce orders() {
        return new OrdersInForce(state().standingOrders().values(), now());
    }

    default SafetyPolicy safety() {
        return policy().safety();
    }

    /** An action that answers a fault, without an order of a person. */
    sealed interface Automatic extends GateContext {

        Fault fault();

        @Override
        default Decision.Action action() {
            return fault().action();
        }

        default ClusterSituation cluster() {
            return state().cluster(fault().cluster());
        }

        /**
         * Since when the fault counts. {@code actAfter} and {@code failOverAfter} run from here: what happened during a
         * hold or a maintenance does not count.
         */
        default Instant failingSince() {
            var ended = state().lastStopEnded(subjects());
            return ended.isAfter(fault().firstFailureAt()) ? ended : fault().firstFailureAt();
        }
    }

    /** An action that moves the traffic of a service, in either direction. */
    sealed interface Move extends GateContext {

        Service service();

        ClusterId from();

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

    /**
     * May this node's instance be replaced?
     *
     * @param voters of its cluster
     */
    record Replacement(DecisionState state, DecisionPolicy policy, Fault fault, NodeSituation node, Voters voters,
            Instant now) implements Automatic {

        @Override
        public List<String> subjects() {
            return List.of(fault.cluster().value(), node.target().node().toString());
        }

        @Override
        public List<ClusterId> clusters() {
            return List.of(fault.cluster());
        }

        /** The cluster's nodes on other machines that should hold data, and whose instances stay. */
        List<NodeSituation> otherDataNodes() {
            return cluster().nodes()
                    .values()
                    .stream()
                    .filter(other -> other.expected() && other.target().holdsData())
                    .filter(other -> !other.target().node().equals(node.target().node()))
                    .filter(other -> !other.target().incarnation().equals(node.target().incarnation()))
                    .filter(other -> instance(other.target().incarnation()).map(ScalingInstance::stays).orElse(true))
                    .toList();
        }

        /** Nodes of any cluster that run on the same machine. */
        List<NodeSituation> neighbours() {
            return state.clusters()
                    .values()
                    .stream()
                    .flatMap(cluster -> cluster.nodes().values().stream())
                    .filter(other -> other.expected() && !other.target().node().equals(node.target().node()))
                    .filter(other -> other.target().incarnation().equals(node.target().incarnation()))
                    .toList();
        }

        /**
         * Names of other data nodes that are not UP and yet do not block: they and this node belong to one storm that a
         * person has resumed.
         */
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

        FactGates facts() {
            return new FactGates(state.facts(fault.cluster()), safety().facts(), command(), now);
        }

        public Command.ReplaceInstance command() {
            return new Command.ReplaceInstance(node.target().node(), node.target().autoScalingGroup(),
                    node.target().incarnation(), fault.judgement().overridden());
        }

        /** EC2's and Auto Scaling's word on an instance; empty while it is not known or too old. */
        Optional<ScalingInstance> instance(String id) {
            return safety().facts().use() == Use.OFF
                    ? Optional.empty()
                    : state.facts(fault.cluster()).instance(id, now, safety().facts().maxAge());
        }
    }

    /** May this service's traffic leave the cluster that has failed? */
    record Failover(DecisionState state, DecisionPolicy policy, Fault fault, Service service, Instant now)
            implements Automatic, Move {

        @Override
        public ClusterId from() {
            return fault.cluster();
        }
    }
}
