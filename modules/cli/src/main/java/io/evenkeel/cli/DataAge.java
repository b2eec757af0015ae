package io.evenkeel.cli;

import io.evenkeel.cli.explain.ReportTimes;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;

/**
 * The age of the data behind an answer. Topics keep their last state while {@code run} is down, and it still looks
 * current.
 *
 * @param asOf up to when the pipeline has processed its input; {@link Instant#EPOCH} if unknown
 */
public record DataAge(Instant asOf, Instant now) {

    /** The pipeline gets a tick and commits every second. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    public boolean isOld() {
        return Duration.between(asOf, now).compareTo(FRESH) > 0;
    }

    public void warnIfOld(PrintWriter err) {
        if (isOld()) {
            String age = asOf.equals(Instant.EPOCH)
                    ? "there is no recent data"
                    : "the newest data is from " + asOf + ", " + ReportTimes.relative(asOf, now);
            err.println("WARNING: this answer may be out of date: " + age + ". Is 'evenkeel run' running?");
            err.flush();
        }
    }
}
