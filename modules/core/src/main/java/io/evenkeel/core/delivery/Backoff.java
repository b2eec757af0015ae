package io.evenkeel.core.delivery;

import java.time.Duration;
import java.util.Optional;

/** Computes how long a channel waits before it retries after a failure. */
public final class Backoff {

    static final Duration FIRST = Duration.ofSeconds(1);
    static final Duration MAX = Duration.ofSeconds(60);
    /** Caps the delay that a receiver can request, because it may request hours by mistake while a page is waiting. */
    static final Duration MAX_REQUESTED = Duration.ofMinutes(15);

    private static final Duration FIRST_AFTER_REJECTION = Duration.ofSeconds(30);
    private static final Duration MAX_AFTER_REJECTION = Duration.ofMinutes(5);

    private Backoff() {}

    /**
     * Returns the delay before a rejected notification is sent again. It is long, because a person has to fix the
     * cause.
     *
     * @param rejections how often the channel has rejected the notification, starting at 1
     */
    public static Duration afterRejection(int rejections) {
        var doubled = FIRST_AFTER_REJECTION.multipliedBy(1L << Math.min(rejections - 1, 16));
        return doubled.compareTo(MAX_AFTER_REJECTION) < 0 ? doubled : MAX_AFTER_REJECTION;
    }

    /**
     * Returns a delay that doubles with each consecutive failure. It has a jitter of 20 %, so that channels do not all
     * retry at once after an outage.
     *
     * @param failures the number of consecutive failures, starting at 1
     * @param requested the delay that the receiver requested
     * @param random a random number from 0 (inclusive) to 1 (exclusive)
     */
    static Duration after(int failures, Optional<Duration> requested, double random) {
        long millis = Math.min(MAX.toMillis(), FIRST.toMillis() << Math.min(failures - 1, 16));
        var own = Duration.ofMillis(Math.round(millis * (0.8 + 0.4 * random)));
        var bounded =
                requested.map(wish -> wish.compareTo(MAX_REQUESTED) > 0 ? MAX_REQUESTED : wish).orElse(Duration.ZERO);
        return bounded.compareTo(own) > 0 ? bounded : own;
    }
}
