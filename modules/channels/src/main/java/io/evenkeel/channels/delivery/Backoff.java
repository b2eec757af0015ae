package io.evenkeel.channels.delivery;

import java.time.Duration;
import java.util.Optional;

/** How long a channel rests after a failure. */
final class Backoff {

    static final Duration FIRST = Duration.ofSeconds(1);
    static final Duration MAX = Duration.ofSeconds(60);
    /** A receiver may ask for hours by mistake while a page waits, so it gets no more than this. */
    static final Duration MAX_REQUESTED = Duration.ofMinutes(15);

    private Backoff() {}

    /**
     * Doubles with each failure in a row, plus or minus a fifth, so that channels do not all retry at once after an
     * outage.
     *
     * @param failures in a row, 1 for the first
     * @param requested by the receiver
     * @param random from 0 to below 1
     */
    static Duration after(int failures, Optional<Duration> requested, double random) {
        long millis = Math.min(MAX.toMillis(), FIRST.toMillis() << Math.min(failures - 1, 16));
        var own = Duration.ofMillis(Math.round(millis * (0.8 + 0.4 * random)));
        var bounded =
                requested.map(wish -> wish.compareTo(MAX_REQUESTED) > 0 ? MAX_REQUESTED : wish).orElse(Duration.ZERO);
        return bounded.compareTo(own) > 0 ? bounded : own;
    }
}
