package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.Remedy;

/** Gates that check whether the cluster that would get the traffic has the data and accepts writes. */
final class DataGates {

    /** A gate's detail has a maximum length. This limit leaves room for the cost of {@code --force}. */
    private static final int LONGEST_FINDING = 3_000;

    private DataGates() {}

    static GateAnswer catchUp(GateContext.Move move) {
        var data = move.state().comparisons().about(move.service(), move.to(), move.now());
        var verdict = data.judge(strictness(move));
        if (verdict.allowsMove()) {
            String detail = verdict.detail();
            if (move.state().cluster(move.from()).state().failsSearches()) {
                detail += data.describeMissingWrites().map(". "::concat).orElse("");
            }
            return GateAnswer.yes(GateName.CATCH_UP, detail);
        }
        String found = verdict.detail();
        var answer = GateAnswer.notYet(GateName.CATCH_UP, found.substring(0, Math.min(found.length(), LONGEST_FINDING))
                + ". " + data.describeCost(strictness(move)));
        boolean isRepairable = move instanceof GateContext.ManualSwitch manual && manual.describeRepair().isPresent();
        return isRepairable
                ? answer
                : answer.endedBy(new Remedy.Switch(move.service().id(), move.to(), GateName.CATCH_UP));
    }

    private static Strictness strictness(GateContext.Move move) {
        if (move.source().state() == ClusterState.FAILED) {
            return Strictness.LEAVE_FAILED;
        }
        return isFailover(move) ? Strictness.LEAVE_WORKING : Strictness.SWITCH;
    }

    /**
     * Checks whether the new cluster has cross-cluster replication (CCR) follower indices, which reject writes. An
     * automatic failover to the standby passes anyway, because it still saves the searches. Any other move to such a
     * cluster is refused.
     */
    static GateAnswer follower(GateContext.Move move) {
        var steps = move.state().comparisons().agents().describeFollowers(move.service(), move.to());
        if (steps.isEmpty()) {
            return GateAnswer.yes(GateName.FOLLOWER, "no index of " + move.to() + " is known as a CCR follower");
        }
        return isFailover(move)
                ? GateAnswer.yes(GateName.FOLLOWER, steps.get())
                : GateAnswer.no(GateName.FOLLOWER, steps.get());
    }

    static boolean leavesFailedPrimary(GateContext.Move move) {
        return isFailover(move) && move.source().state() == ClusterState.FAILED;
    }

    private static boolean isFailover(GateContext.Move move) {
        return move instanceof GateContext.Automatic && move.to().equals(move.service().standby());
    }
}
