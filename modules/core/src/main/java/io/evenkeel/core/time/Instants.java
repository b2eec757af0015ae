package io.evenkeel.core.time;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Compares times that may be absent, and converts times to and from microseconds since 1970. */
public final class Instants {

    private Instants() {}

    /** The earlier of the times that are present; null if neither is. */
    public static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant two) {
        return one == null || (two != null && two.isBefore(one)) ? two : one;
    }

    /** The later of the times that are present; null if neither is. */
    public static @Nullable Instant later(@Nullable Instant one, @Nullable Instant two) {
        return one == null || (two != null && two.isAfter(one)) ? two : one;
    }

    public static long micros(Instant time) {
        return time.getEpochSecond() * 1_000_000L + time.getNano() / 1_000;
    }

    public static Instant ofMicros(long micros) {
        return Instant.ofEpochSecond(micros / 1_000_000, micros % 1_000_000 * 1_000);
    }
}
