package io.evenkeel.core.decision.state;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The most recent outages of a cluster: periods in which it accepted no writes, because it was FAILED or QUORUM_LOST.
 *
 * @param since the start of the current outage; null if the cluster accepts writes
 */
public record Absences(List<Gaps.Gap> ended, @Nullable Instant since) {

    static final Absences NONE = new Absences(List.of(), null);
    private static final int KEPT = 30;

    public Absences {
        ended = List.copyOf(ended.subList(Math.max(0, ended.size() - KEPT), ended.size()));
    }

    /**
     * Applies a transition. An outage begins at the first failed probe, because the HEALTH application needs some time
     * to confirm it.
     */
    Absences after(ClusterTransition transition) {
        if (transition.to().acceptsNoWrites()) {
            return since == null ? new Absences(ended, transition.firstFailureAt()) : this;
        }
        return since == null ? this : new Absences(upTo(transition.at()).periods(), null);
    }

    Gaps upTo(Instant now) {
        return new Gaps(
                Stream.concat(ended.stream(), Stream.ofNullable(since).map(from -> new Gaps.Gap(from, now))).toList());
    }
}
