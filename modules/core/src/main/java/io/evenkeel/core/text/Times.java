package io.evenkeel.core.text;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times for use in sentences. */
public final class Times {

    private static final DateTimeFormatter MINUTE = format("HH:mm 'UTC'");
    private static final DateTimeFormatter DAY = format("d MMM HH:mm 'UTC'");

    private static final DateTimeFormatter SECOND = format("d MMM HH:mm:ss 'UTC'");

    private Times() {}

    private static DateTimeFormatter format(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
    }

    /**
     * Formats a time such as {@code 20:37 UTC}, with the date if it is 12 hours or more away. The time is rounded down,
     * so the reader never has less time than the text says.
     */
    public static String minute(Instant time, Instant now) {
        return (Duration.between(now, time).abs().toHours() >= 12 ? DAY : MINUTE).format(time);
    }

    /** Formats a time such as {@code 4 Jan 20:37:05 UTC}. The time is rounded down. */
    public static String second(Instant time) {
        return SECOND.format(time);
    }
}
