package io.evenkeel.core.facts;

import io.evenkeel.core.text.Counts;
import io.evenkeel.core.text.ReportTimes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The progress of an initial sync or of a step of a rewind. It is only for display, and no decision depends on it.
 *
 * @param percent 0 to 99
 * @param documentsPerSecond the mean rate of the last minute
 * @param remainingSeconds an estimate; null if the backlog is not shrinking
 */
public record SyncProgress(int percent, long documentsPerSecond, @Nullable Long remainingSeconds) {

    /** Returns a description such as {@code 42 %, 12,000 documents/s, about 3 min left}. */
    public String describe() {
        return percent + " %, " + describeRate();
    }

    /** Like {@link #describe}, but without the percentage. */
    public String describeRate() {
        return Counts.exact(documentsPerSecond, "document") + "/s, " + describeRemaining();
    }

    public String describeRemaining() {
        return remainingSeconds == null
                ? "remaining time unknown"
                : "about " + ReportTimes.length(Duration.ofSeconds(remainingSeconds)) + " left";
    }
}
