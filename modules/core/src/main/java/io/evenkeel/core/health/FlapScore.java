package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.Flapping;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How often a node has gone from healthy to failing lately; see {@link Flapping}.
 *
 * @param value the score at the time {@code at}
 * @param at the last flap; null if there was none
 * @param failing whether a majority saw failures when the node was last judged
 */
public record FlapScore(double value, @Nullable Instant at, boolean failing) {

    static final FlapScore NONE = new FlapScore(0, null, false);

    /** Halves every half-life. */
    double decayed(Flapping flapping, Instant now) {
        return at == null
                ? 0
                : value * Math.pow(0.5, (double) Duration.between(at, now).toMillis() / flapping.halfLife().toMillis());
    }

    /** @param counts whether a change to failing is a flap */
    FlapScore next(boolean nowFailing, boolean counts, Flapping flapping, Instant now) {
        if (nowFailing == failing) {
            return this;
        }
        return nowFailing && counts
                ? new FlapScore(decayed(flapping, now) + 1, now, true)
                : new FlapScore(value, at, nowFailing);
    }

    /** When the node counts as calm again; null if its score is not above the low mark. */
    @Nullable
    Instant calmAt(Flapping flapping) {
        double halfLives = Math.log(value / flapping.low()) / Math.log(2);
        return at == null || halfLives <= 0
                ? null
                : at.plus(Duration.ofMillis((long) Math.ceil(halfLives * flapping.halfLife().toMillis()) + 1));
    }
}
