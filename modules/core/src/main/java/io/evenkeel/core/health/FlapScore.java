package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.Flapping;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A decaying count of how often a node has recently gone from healthy to failing; see {@link Flapping}.
 *
 * @param value the score at the time {@code at}
 * @param at the time of the last flap, or null if there was none
 * @param failing whether a majority saw failures when the node was last evaluated
 */
public record FlapScore(double value, @Nullable Instant at, boolean failing) {

    static final FlapScore NONE = new FlapScore(0, null, false);

    /** Returns the score at {@code now}. It halves with every half-life. */
    double decayed(Flapping flapping, Instant now) {
        return at == null
                ? 0
                : value * Math.pow(0.5, (double) Duration.between(at, now).toMillis() / flapping.halfLife().toMillis());
    }

    /**
     * Returns the score after an evaluation of the node. A flap adds 1 to the decayed score.
     *
     * @param counts whether a change to failing counts as a flap
     */
    FlapScore next(boolean nowFailing, boolean counts, Flapping flapping, Instant now) {
        if (nowFailing == failing) {
            return this;
        }
        return nowFailing && counts ? plusOne(flapping, now) : new FlapScore(value, at, nowFailing);
    }

    /**
     * Returns the score after the process of the node has restarted. The restart is a flap, unless the probes have
     * already counted a failure of the old process.
     *
     * @param startedAt when the old process was first expected
     */
    FlapScore restarted(Instant startedAt, Flapping flapping, Instant now) {
        return at != null && at.isAfter(startedAt) ? this : plusOne(flapping, now);
    }

    private FlapScore plusOne(Flapping flapping, Instant now) {
        return new FlapScore(decayed(flapping, now) + 1, now, true);
    }

    /** Returns when the score will fall below the low threshold, or null if it is not above that threshold. */
    @Nullable
    Instant calmAt(Flapping flapping) {
        double halfLives = Math.log(value / flapping.low()) / Math.log(2);
        return at == null || halfLives <= 0
                ? null
                : at.plus(Duration.ofMillis((long) Math.ceil(halfLives * flapping.halfLife().toMillis()) + 1));
    }
}
