package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.health.event.NodeState;

/** Gates that check whether this kind of node may be replaced at all. */
final class NodeGates {

    private NodeGates() {}

    static GateAnswer role(GateContext.NodeAction context) {
        var target = context.node().target();
        String why = target.whyNeverReplaced().orElse(null);
        if (why == null) {
            return yes(GateName.ROLE, String.join(",", target.roles()));
        }
        return no(GateName.ROLE, target.masterEligible() ? why + "; " + context.voters() : why);
    }

    /**
     * Checks the role for an operator command. An operator may also replace a master-eligible node, but only if it is
     * dead.
     */
    static GateAnswer manualRole(GateContext.ManualReplacement context) {
        var target = context.node().target();
        if (target.isVoter()) {
            return context.isDead()
                    ? yes(GateName.ROLE, "master-eligible, and dead")
                    : no(GateName.ROLE, "a master-eligible node is only replaced when it is dead, and this one is "
                            + context.node().state());
        }
        if (context.drains() && target.member().id() == null) {
            return no(GateName.ROLE, "the node has never joined the cluster, so its shards cannot be moved");
        }
        return role(context);
    }

    /**
     * Defers while another node of the cluster is being replaced. It also defers while a cleanup of this node is
     * pending, because that cleanup would remove the allocation exclusion of the new replacement.
     */
    static GateAnswer noneInFlight(GateContext.ManualReplacement context) {
        boolean cleansUp = context.state()
                .operations(Operation.Cleanup.class)
                .stream()
                .anyMatch(cleanup -> cleanup.command().subject().equals(context.node().target().node().toString()));
        return cleansUp
                ? notYet(GateName.IN_FLIGHT, "Evenkeel still removes an earlier exclusion of this node")
                : BlastRadiusGates.inFlight(context);
    }

    static GateAnswer group(GateContext.NodeAction context) {
        String group = context.node().target().autoScalingGroup();
        return group == null
                ? no(GateName.GROUP, "Evenkeel knows no Auto Scaling group that could replace the node")
                : yes(GateName.GROUP, group);
    }

    /** Defers without a quorum of masters, because no other node may be removed then. */
    static GateAnswer masterQuorum(GateContext.NodeAction context) {
        var voters = context.voters();
        return voters.expected() == 0 || voters.up() >= voters.needed()
                ? yes(GateName.MASTER_QUORUM, voters.toString())
                : notYet(GateName.MASTER_QUORUM, voters.toString());
    }

    static GateAnswer lastCopy(GateContext.NodeAction context) {
        return FactGates.of(context)
                .lastCopy(context.neighbours()
                        .stream()
                        .map(node -> node.target().node())
                        .filter(node -> node.cluster().equals(context.clusterId()))
                        .map(NodeId::name)
                        .toList());
    }

    /**
     * Checks that all other nodes on the instance are DOWN, whatever cluster they belong to, because AWS terminates the
     * whole instance.
     */
    static GateAnswer machine(GateContext.NodeAction context) {
        String instance = context.node().target().incarnation();
        for (var other : context.neighbours()) {
            if (other.target().masterEligible()) {
                return no(GateName.INSTANCE,
                        instance + " also runs " + other.target().node() + ", which is master-eligible");
            }
            if (other.state() != NodeState.DOWN) {
                return notYet(GateName.INSTANCE, instance + " also runs " + other.target().node() + ", which is "
                        + other.state() + ", not DOWN");
            }
        }
        return FactGates.of(context).machine();
    }
}
