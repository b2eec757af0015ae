package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;
import static io.evenkeel.core.decision.gate.FactGates.unknown;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.SearchPreflight;
import io.evenkeel.core.health.ClusterCounts;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.Proof;
import java.util.Optional;

/**
 * Gates on the probes that the pre-flight check sends to the node or the clusters immediately before the call to AWS.
 */
final class PreflightGates {

    private PreflightGates() {}

    /**
     * Passes only if the node still shows no sign of life.
     *
     * @param answer the result of a probe from this process; empty if the node could not be probed
     */
    static GateAnswer noSignOfLife(Optional<Outcome> answer, FactUse use) {
        if (use == FactUse.OFF || answer.isEmpty()) {
            return unknown(GateName.EVIDENCE, "the node could not be probed", use);
        }
        return silence(answer.get());
    }

    private static GateAnswer silence(Outcome answer) {
        return switch (answer) {
            case Outcome.Success() -> notYet(GateName.EVIDENCE, "the node responds again");
            case Outcome.Failure(var reason, var detail) -> Proof.of(reason).isDeath()
                    ? yes(GateName.EVIDENCE, "still failing: " + reason + ", " + detail)
                    : notYet(GateName.EVIDENCE, "the node may be alive: " + reason + ", " + detail);
        };
    }

    /**
     * Stops a failover if the cluster has recovered. The policy has already decided whether a cluster without a master,
     * or one that responds with 429, may fail over. An unknown cluster at the same address is not a recovery.
     */
    static GateAnswer stillFailed(SearchPreflight seen, FactUse use) {
        if (seen.view().isEmpty() || use == FactUse.OFF) {
            return unknown(GateName.EVIDENCE, "the failed cluster could not be probed", use);
        }
        var view = seen.view().get();
        return !view.canary().isInconclusive() && isUsable(view, seen.dataNodesDead())
                ? notYet(GateName.EVIDENCE, "the cluster responds again: " + view.summary())
                : yes(GateName.EVIDENCE, "still failing: " + view.summary());
    }

    static GateAnswer stillFailsSome(SearchPreflight seen) {
        return seen.servesAll()
                ? notYet(GateName.EVIDENCE, "all test searches work again")
                : yes(GateName.EVIDENCE, "searches still fail");
    }

    static GateAnswer standby(SearchPreflight seen, FactUse use) {
        if (seen.view().isEmpty() || use == FactUse.OFF) {
            return unknown(GateName.STANDBY, "the standby could not be probed", use);
        }
        var view = seen.view().get();
        if (view.canary() == Proof.REPLACED || !isUsable(view, seen.dataNodesDead())) {
            return notYet(GateName.STANDBY, view.summary());
        }
        return view.canary() == Proof.SERVED
                ? yes(GateName.STANDBY, view.summary())
                : unknown(GateName.STANDBY, view.summary(), use);
    }

    /** Returns whether the HEALTH application would consider the cluster neither FAILED, OVERLOADED nor QUORUM_LOST. */
    private static boolean isUsable(ClusterView view, boolean dataNodesDead) {
        var counts = ClusterCounts.of(view);
        return counts.failed(dataNodesDead) == 0 && counts.failing() == 0 && counts.masterless() == 0;
    }
}
