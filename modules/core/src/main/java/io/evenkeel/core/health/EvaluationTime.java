package io.evenkeel.core.health;

import io.evenkeel.core.time.Instants;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The time that rules use. Silence only counts while records are processed: when the pipeline moves, or the pipeline or
 * Kafka is down, results do not arrive.
 *
 * @param now newest append time of the partition
 * @param consumingSince append time of the first record after a gap; not after {@code now}. Null if there was no gap
 */
public record EvaluationTime(Instant now, @Nullable Instant consumingSince) {

    /** Without a gap. */
    public static EvaluationTime of(Instant now) {
        return new EvaluationTime(now, null);
    }

    /** There is a tick every second, so no record for this long is a gap. */
    public static final Duration GAP = Duration.ofSeconds(5);

    /**
     * The time of the next record. Never goes back.
     *
     * @param last null before the first record
     */
    public static EvaluationTime next(@Nullable EvaluationTime last, Instant appended) {
        if (last == null || appended.isAfter(last.now.plus(GAP))) {
            return new EvaluationTime(appended, appended);
        }
        return appended.isAfter(last.now) ? new EvaluationTime(appended, last.consumingSince) : last;
    }

    /** The sooner of two checks. Either may be absent, and a candidate counts only if it is in the future. */
    @Nullable
    Instant sooner(@Nullable Instant next, @Nullable Instant candidate) {
        return candidate != null && candidate.isAfter(now) ? Instants.earlier(next, candidate) : next;
    }

    /** Whether there was no result for longer than {@code staleAfter}, gaps not counted. */
    boolean isSilent(Instant lastReportAt, Duration staleAfter) {
        return reportedOrResumed(lastReportAt).plus(staleAfter).isBefore(now);
    }

    /** When {@link #isSilent} will be true, if there is no other result. */
    Instant silentFrom(Instant lastReportAt, Duration staleAfter) {
        return reportedOrResumed(lastReportAt).plus(staleAfter).plusMillis(1);
    }

    private Instant reportedOrResumed(Instant lastReportAt) {
        return consumingSince != null && lastReportAt.isBefore(consumingSince) ? consumingSince : lastReportAt;
    }
}
