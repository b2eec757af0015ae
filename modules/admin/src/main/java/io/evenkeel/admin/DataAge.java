package io.evenkeel.admin;

import io.evenkeel.core.text.ReportTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The age of the data behind a response. While the pipeline is down, topics keep their last state, which would
 * otherwise look current.
 *
 * @param asOf the time up to which the pipeline has processed its input; null if unknown
 */
public record DataAge(@Nullable Instant asOf, Instant now) {
    /** Data is stale after this time. A healthy pipeline receives a tick and commits every second. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    public boolean isOld() {
        return asOf == null || Duration.between(asOf, now).compareTo(FRESH) > 0;
    }

    /** Returns the age of a response that also uses data from another time. The older time wins. */
    public DataAge including(Instant other) {
        return asOf == null || asOf.isBefore(other) ? this : new DataAge(other, now);
    }

    /**
     * Returns the age as of the time at which the caller asked, and not as of now. The time that a busy host needs to
     * read the topics must not count as lag of the pipeline.
     */
    public DataAge at(Instant askedAt) {
        return new DataAge(asOf, asOf != null && asOf.isAfter(askedAt) ? asOf : askedAt);
    }

    /** Returns a warning if the data is stale, otherwise empty. */
    public Optional<String> warning() {
        if (!isOld()) {
            return Optional.empty();
        }
        String age = asOf == null
                ? "there is no recent data"
                : "the newest data is from " + asOf + ", " + ReportTimes.relative(asOf, now);
        return Optional.of("WARNING: this output may be out of date: " + age
                + ". Evenkeel may be stopped, starting or overloaded");
    }
}
