package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.probe.FailureReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A series of failures of one node as seen by one vantage point. It ends after {@code successThreshold} consecutive
 * successes.
 *
 * @param since the time of the first failure, or null if there is no episode
 * @param reason the reason of the newest failure
 * @param confirmations the number of re-probes since the last success that were refused or reset
 * @param evidence the newest results, oldest first, at most {@link #KEPT}
 */
public record FailureEpisode(@Nullable Instant since, FailureReason reason, int confirmations,
        List<Evidence> evidence) {

    /**
     * How many probe results are kept as evidence. With up to five vantage points, a transition then stays within its
     * limit of 20.
     */
    static final int KEPT = 4;

    static final FailureEpisode NONE = new FailureEpisode(null, FailureReason.OTHER, 0, List.of());

    public FailureEpisode {
        evidence = List.copyOf(evidence);
    }

    boolean isOpen() {
        return since != null;
    }

    /**
     * Returns this episode with one more failed probe. If no episode is open, that probe starts one.
     *
     * @param confirmed whether this was a re-probe that was refused or reset
     */
    FailureEpisode failed(FailureReason why, boolean confirmed, Evidence newest) {
        return new FailureEpisode(isOpen() ? since : newest.observedAt(), why, confirmations + (confirmed ? 1 : 0),
                kept(newest));
    }

    FailureEpisode succeeded(Evidence newest) {
        return new FailureEpisode(since, reason, 0, kept(newest));
    }

    private List<Evidence> kept(Evidence newest) {
        var kept = new ArrayList<>(evidence.subList(Math.max(0, evidence.size() - KEPT + 1), evidence.size()));
        kept.add(newest);
        return kept;
    }
}
