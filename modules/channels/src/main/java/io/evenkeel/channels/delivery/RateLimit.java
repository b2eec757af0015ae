package io.evenkeel.channels.delivery;

import java.time.Duration;

/**
 * The most that a channel sends: in any period at most {@code burst}, and one more for each {@code interval}.
 *
 * @param interval more than zero
 * @param burst at least 1
 */
public record RateLimit(Duration interval, int burst) {

    /** Slack allows one message a second to a channel, and short bursts (page "Rate limits"). */
    public static final RateLimit DEFAULT = new RateLimit(Duration.ofSeconds(1), 5);

    public RateLimit {
        if (interval.isZero() || interval.isNegative() || burst < 1) {
            throw new IllegalArgumentException(
                    "rate must have an interval above zero and a burst of 1 or more, was " + interval + ", " + burst);
        }
    }
}
