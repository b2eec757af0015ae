package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.KnownMark;
import io.evenkeel.core.facts.MarkReading;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Instant;
import java.util.Optional;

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
        var reading = state.mark(service.id(), to).filter(known -> !known.isOutdated(now)).map(KnownMark::reading);
        var problem = reading.map(MarkReading::problem);
        var present = reading.map(MarkReading::present);
        if (present.isEmpty()) {
            return new SearchFallback(to, Availability.UNKNOWN,
                    problem.map("the fallback alias cannot be read: "::concat)
                            .orElse("the pipeline has not recently read the fallback alias of " + to));
        }
        var mark = Optional.ofNullable(state.services().get(service.id().value()))
                .flatMap(known -> known.status().mark(to))
                .orElseGet(() -> Mark.leave(to, Gates.whyActiveClusterIsUnknown(state, service.id())));
        return present.get() ? marked(mark, problem) : unmarked(mark, problem);
    }

    private static SearchFallback marked(Mark mark, Optional<String> problem) {
        return new SearchFallback(mark.cluster(), Availability.AVAILABLE, switch (mark.wish()) {
            case SET -> mark.reason();
            case LEAVE -> mark.cluster() + " keeps its fallback alias, although " + mark.reason();
            case REMOVE -> mark.cluster() + " still has its fallback alias, although " + mark.reason()
                    + problem.map(". It cannot be removed: "::concat).orElse("");
        });
    }

    private static SearchFallback unmarked(Mark mark, Optional<String> problem) {
        return new SearchFallback(mark.cluster(), Availability.UNAVAILABLE,
                mark.wish() == Mark.Wish.SET
                        ? problem.map("the fallback alias cannot be set: "::concat)
                                .orElse(mark.cluster() + " gets its fallback alias after the next check of its data")
                        : mark.reason());
    }
}
