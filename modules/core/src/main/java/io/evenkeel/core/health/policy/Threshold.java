package io.evenkeel.core.health.policy;

import io.evenkeel.core.health.ResultHistory;

/**
 * A threshold of K failures among the last N results. If K equals N, the failures must be consecutive.
 *
 * @param failures K, 1 to N
 * @param window N, 1 to {@value #MAX_WINDOW}
 */
public record Threshold(int failures, int window) {

    /** The largest N, because {@link ResultHistory} holds only 16 probe results, of 4 bits each in a long. */
    public static final int MAX_WINDOW = 16;

    public Threshold {
        if (failures < 1 || window < failures || window > MAX_WINDOW) {
            throw new IllegalArgumentException("a threshold must be K of N with 1 <= K <= N <= " + MAX_WINDOW + ", was "
                    + failures + " of " + window);
        }
    }

    public static Threshold inARow(int failures) {
        return new Threshold(failures, failures);
    }

    @Override
    public String toString() {
        return failures == window ? failures + " in a row" : failures + " of " + window;
    }
}
