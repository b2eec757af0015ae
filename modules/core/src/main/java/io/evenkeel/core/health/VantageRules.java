package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Versions;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of a vantage point, separately for each cluster.
 *
 * <pre>
 * JOINING, SILENT, UNRELIABLE -> VOTING  it reports, and no result has been unreliable for 30 s
 * any -> SILENT      no result for staleAfter
 * any -> UNRELIABLE  a result has an unreliableReason, or its probe started more than 2 s late
 * </pre>
 */
final class VantageRules {

    private VantageRules() {}

    static Optional<VantageTransition> judge(ClusterId cluster, Vantage vantage, VantageHealth known,
            HealthPolicy policy, EvaluationTime moment) {
        boolean waiting = known.state() == VantageState.JOINING || known.state() == VantageState.SILENT;
        boolean hasReported = !waiting || known.lastReportAt().isAfter(known.since());
        var verdict = known.verdict(hasReported, policy.staleAfter(), moment);
        if (verdict == known.state()) {
            return Optional.empty();
        }
        return Optional.of(transition(cluster, vantage, known, verdict, policy, moment));
    }

    static VantageTransition transition(ClusterId cluster, Vantage vantage, VantageHealth known, VantageState verdict,
            HealthPolicy policy, EvaluationTime moment) {
        return new VantageTransition(cluster, vantage, known.state(), verdict, moment.now(),
                Versions.next(known.version(), moment.now()), known.version(),
                known.reason(verdict, vantage, policy.staleAfter()), policy.revision());
    }

    static @Nullable Instant nextCheck(VantageHealth known, HealthPolicy policy, EvaluationTime moment) {
        if (known.state() == VantageState.SILENT) {
            return null;
        }
        var silent = moment.silentFrom(known.lastReportAt(), policy.staleAfter());
        var unreliable = known.lastUnreliable();
        return known.state() == VantageState.UNRELIABLE && unreliable != null
                ? Instants.earlier(unreliable.endsAt(), silent)
                : silent;
    }
}
