package io.evenkeel.core.delivery;

import java.time.Duration;

/**
 * The rate limit of a channel. In any period, it sends at most {@code burst} notifications plus one per
 * {@code interval}.
 *
 * @param interval more than zero
 * @param burst at least 1
 */
public record RateLimit(Duration interval, int burst) {

    /**
     * One notification per second, with bursts of five. Slack allows one message per second per channel, with short
     * bursts (see its page "Rate limits").
     */
    public static final RateLimit DEFAULT = new RateLimit(Duration.ofSeconds(1), 5);

    public RateLimit {
        if (interval.isZero() || interval.isNegative() || burst < 1) {
            throw new IllegalArgumentException(
                    "rate must have an interval above zero and a burst of 1 or more, was " + interval + ", " + burst);
        }
    }
}
