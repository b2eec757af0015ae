package io.evenkeel.core.simulator;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.simulator.world.Chance;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.Node;

/** Results of node probes, and how long they take. */
final class ProbeOutcomes {

    static final long TIMEOUT = 3_000;

    private static final Outcome HEALTHY = new Outcome.Success();

    private ProbeOutcomes() {}

    static Outcome of(Node node, Agent agent) {
        var chance = agent.world().chance();
        var network = agent.world().network();
        if (network.loses(agent.number(), node.zone(), chance)) {
            return failure(lost(chance));
        }
        if (agent.isStarved() && chance.happens(0.8)) {
            return failure(FailureReason.READ_TIMEOUT);
        }
        if (agent.hasNoNames()) {
            return failure(FailureReason.ADDRESS);
        }
        if (network.isCut(agent.number(), node.zone()) || node.isCutOff()
                || (node.hasInstanceId() && !node.target().incarnation().equals(node.instance()))) {
            return failure(FailureReason.CONNECT_TIMEOUT);
        }
        return switch (node.process()) {
            case KILLED -> failure(FailureReason.CONNECT_REFUSED);
            case FROZEN -> failure(FailureReason.READ_TIMEOUT);
            case HOST_GONE -> failure(FailureReason.CONNECT_TIMEOUT);
            case RUNNING -> running(node, agent);
        };
    }

    private static Outcome running(Node node, Agent agent) {
        if (agent.trustsNobody() || agent.world().cluster(node.id().cluster()).isCertificateUnknown()) {
            return failure(FailureReason.TLS);
        }
        if (isTooSlow(agent.world().cluster(node.id().cluster()))) {
            return failure(FailureReason.READ_TIMEOUT);
        }
        return node.isOverloaded() && agent.world().chance().happens(0.8) ? failure(FailureReason.OVERLOADED) : HEALTHY;
    }

    static boolean isTooSlow(Cluster cluster) {
        return cluster.latency().toMillis() > TIMEOUT;
    }

    /** Whether perhaps only the agent has a problem. */
    static boolean isInconclusive(Outcome outcome) {
        return outcome instanceof Outcome.Failure(var reason, _) && Proof.of(reason).isInconclusive();
    }

    private static FailureReason lost(Chance chance) {
        int kind = chance.below(20);
        if (kind < 14) {
            return FailureReason.CONNECT_TIMEOUT;
        }
        return kind < 17 ? FailureReason.READ_TIMEOUT : kind < 19 ? FailureReason.RESET : FailureReason.CONNECT_REFUSED;
    }

    private static Outcome failure(FailureReason reason) {
        return new Outcome.Failure(reason, "");
    }

    static boolean isRefused(Outcome outcome) {
        return outcome instanceof Outcome.Failure(var reason, _) && Proof.of(reason) == Proof.GONE;
    }

    /** Milliseconds until the result is known. */
    static long latency(Outcome outcome) {
        return outcome instanceof Outcome.Failure(var reason, _)
                && (reason == FailureReason.CONNECT_TIMEOUT || reason == FailureReason.READ_TIMEOUT) ? TIMEOUT : 0;
    }

    /** Whether the node sent any response. */
    static boolean answered(Outcome outcome) {
        return !(outcome instanceof Outcome.Failure(var reason, _)) || reason == FailureReason.OVERLOADED;
    }
}
