package io.evenkeel.core.text;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Times as people read them in a sentence. */
public final class Times {

    private static final DateTimeFormatter MINUTE = format("HH:mm 'UTC'");
    private static final DateTimeFormatter DAY = format("d MMM HH:mm 'UTC'");

    private Times() {}

    private static DateTimeFormatter format(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
    }

    /**
     * Such as {@code 20:37 UTC}, with the day if it is more than 12 hours away. Rounded down, so that a reader never
     * has less time than the text promises.
     */
    public static String minute(Instant time, Instant now) {
        return (Duration.between(now, time).abs().toHours() >= 12 ? DAY : MINUTE).format(time);
    }
}
