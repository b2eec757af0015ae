package io.evenkeel.core.health;

import java.time.Duration;
import java.time.Instant;

/**
 * The time that rules use. Silence only counts while records are processed: when the pipeline moves, or the pipeline or
 * Kafka is down, results do not arrive.
 *
 * @param now newest append time of the partition
 * @param consumingSince append time of the first record after a gap; not after {@code now}
 */
public record EvaluationTime(Instant now, Instant consumingSince) {

    /** Without a gap. */
    public static EvaluationTime of(Instant now) {
        return new EvaluationTime(now, Instant.EPOCH);
    }

    /** There is a tick every second, so no record for this long is a gap. */
    public static final Duration GAP = Duration.ofSeconds(5);

    /** Before the first record. */
    public static final EvaluationTime NONE = new EvaluationTime(Instant.EPOCH, Instant.EPOCH);

    /** The time of the next record. Never goes back. */
    public EvaluationTime next(Instant appended) {
        if (appended.isAfter(now.plus(GAP))) {
            return new EvaluationTime(appended, appended);
        }
        return appended.isAfter(now) ? new EvaluationTime(appended, consumingSince) : this;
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
        return lastReportAt.isBefore(consumingSince) ? consumingSince : lastReportAt;
    }
}
