package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides whether the failures that an agent reports count. They do not count if the agent itself may be the cause. */
final class Reliability {

    private Reliability() {}

    /** Returns why the failure of this node probe does not count, or null if it does. */
    static @Nullable String findProblem(NodeProbed result) {
        String ownProblem = findProblem(result.source(), result.timing());
        if (ownProblem != null) {
            return ownProblem;
        }
        if (result.outcome() instanceof Outcome.Failure(var reason, var detail) && Proof.of(reason) == Proof.OBSERVER) {
            return reason + ": " + detail;
        }
        return null;
    }

    /** Returns a reason to distrust the agent regardless of the kind of failure, or null if there is none. */
    static @Nullable String findProblem(ProbeSource source, Timing timing) {
        if (source.unreliableReason() != null) {
            return source.unreliableReason();
        }
        return timing.lateness().compareTo(HealthDefaults.MAX_LATENESS) > 0
                ? "runs " + timing.lateness().toMillis() + " ms late"
                : null;
    }

    /**
     * Detects two agents that probe a cluster for the same vantage point and contradict each other. Each would reset
     * the other's streak, so no failure would ever be detected. The first probe result of an agent is exempt, because
     * that agent may just have taken over.
     */
    static @Nullable String findRival(ProbeResult.ClusterProbed result, ClusterTally tally) {
        var last = tally.newest();
        boolean scheduled = result.purpose() == ProbeResult.Purpose.SCHEDULED && last.purpose() == result.purpose();
        boolean isRival = !last.source().agent().equals(result.source().agent()) && result.source().counter() > 1
                && last.source().counter() > 1;
        if (!scheduled || !isRival || last.healthy() == tally.interpret(result.view()).healthy()) {
            return null;
        }
        return "two publishers report for this vantage and contradict each other: "
                + String.join(" and ", new TreeSet<>(List.of(last.source().agent(), result.source().agent())));
    }
}
