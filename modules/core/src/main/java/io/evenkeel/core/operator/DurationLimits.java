package io.evenkeel.core.operator;

import io.evenkeel.core.time.Durations;
import java.time.Duration;

/** Limits on how long a hold, a silence or another override may last. */
public final class DurationLimits {

    /** The word that an operator types instead of a duration, for a hold that never expires. */
    public static final String FOREVER = "forever";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(30);

    private DurationLimits() {}

    /**
     * Parses a duration such as {@code 30s}, {@code 5m}, {@code 2h} or {@code 7d}.
     *
     * @throws IllegalArgumentException if the text is invalid or out of range. The message names the allowed range
     */
    public static Duration of(String text) {
        return Durations.parse(text)
                .filter(d -> d.compareTo(SHORTEST) >= 0 && d.compareTo(LONGEST) <= 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        "must be a duration from 1s to 30d with one unit, such as 90m, was '" + text + "'"));
    }
}
