package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether clients could send their searches to the passive cluster now. This reflects the fallback alias that
 * {@code run} has actually read from that cluster, not the one that the rules want.
 *
 * @param to the passive cluster
 * @param reason one sentence for operators
 */
public record SearchFallback(ClusterId to, Availability availability, String reason) {

    public enum Availability {
        AVAILABLE,
        UNAVAILABLE,
        /** No process has read the fallback alias recently. Clients may still see it. */
        UNKNOWN
    }

    public static SearchFallback of(DecisionState state, Service service, Instant now) {
        var to = service.other(state.activeOrPrimary(service));
        if (state.cluster(to).state() == ClusterState.FAILED) {
            return new SearchFallback(to, Availability.UNAVAILABLE, to + " is FAILED");
        }
        var known = state.fallbackAlias(service.id(), to).orElse(null);
        var reading = known == null || known.isOutdated(now) ? null : known.reading();
        String problem = reading == null ? null : reading.problem();
        if (reading == null || reading.present() == null) {
            return new SearchFallback(to, Availability.UNKNOWN,
                    problem == null
                            ? "the pipeline has not recently read the fallback alias of " + to
                            : "the fallback alias cannot be read: " + problem);
        }
        var situation = state.services().get(service.id().value());
        var desired = situation == null ? null : situation.status().fallbackAlias(to).orElse(null);
        if (desired == null) {
            desired = FallbackAlias.leave(to, Gates.whyActiveClusterIsUnknown(state, service.id()));
        }
        return reading.present() ? withAlias(desired, problem) : withoutAlias(desired, problem);
    }

    private static SearchFallback withAlias(FallbackAlias desired, @Nullable String problem) {
        return new SearchFallback(desired.cluster(), Availability.AVAILABLE, switch (desired.wish()) {
            case SET -> desired.reason();
            case LEAVE -> desired.cluster() + " keeps its fallback alias, although " + desired.reason();
            case REMOVE -> desired.cluster() + " still has its fallback alias, although " + desired.reason()
                    + (problem == null ? "" : ". It cannot be removed: " + problem);
        });
    }

    private static SearchFallback withoutAlias(FallbackAlias desired, @Nullable String problem) {
        return new SearchFallback(desired.cluster(), Availability.UNAVAILABLE, switch (desired.wish()) {
            case SET -> problem == null
                    ? desired.cluster() + " gets its fallback alias after the next check of its data"
                    : "the fallback alias cannot be set: " + problem;
            case LEAVE, REMOVE -> desired.reason();
        });
    }
}
