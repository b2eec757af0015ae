package io.evenkeel.core.decision.state;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The newest periods in which a cluster took no writes, because it was FAILED or QUORUM_LOST.
 *
 * @param since start of the present one; null if it takes writes
 */
public record Absences(List<Gaps.Gap> ended, @Nullable Instant since) {

    static final Absences NONE = new Absences(List.of(), null);
    private static final int KEPT = 30;

    public Absences {
        ended = List.copyOf(ended.subList(Math.max(0, ended.size() - KEPT), ended.size()));
    }

    /** An absence begins with the first failed probe, because HEALTH needs some time to confirm it. */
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
