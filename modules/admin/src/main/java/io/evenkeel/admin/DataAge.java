package io.evenkeel.admin;

import io.evenkeel.core.text.ReportTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The age of the data behind an answer. Topics keep their last state while {@code run} is down, and it still looks
 * current.
 *
 * @param asOf up to when the pipeline has processed its input; null if unknown
 */
public record DataAge(@Nullable Instant asOf, Instant now) {
    /** The pipeline gets a tick and commits every second. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    public boolean isOld() {
        return asOf == null || Duration.between(asOf, now).compareTo(FRESH) > 0;
    }

    /** The age of an answer that also uses data of another time. */
    public DataAge including(Instant other) {
        return asOf == null || asOf.isBefore(other) ? this : new DataAge(other, now);
    }

    /** The age when the question was asked. The time that a busy machine needs to read is no lag of the pipeline. */
    public DataAge at(Instant askedAt) {
        return new DataAge(asOf, asOf != null && asOf.isAfter(askedAt) ? asOf : askedAt);
    }

    /** Empty while the data is fresh. */
    public Optional<String> warning() {
        if (!isOld()) {
            return Optional.empty();
        }
        String age = asOf == null
                ? "there is no recent data"
                : "the newest data is from " + asOf + ", " + ReportTimes.relative(asOf, now);
        return Optional.of("WARNING: this answer may be out of date: " + age + ". Is 'evenkeel run' running?");
    }
}
