package io.evenkeel.core.health.policy;

import java.time.Duration;

/**
 * When a node is FLAPPING. Its score goes up by 1 each time a majority of vantages starts to see failures, and halves
 * every {@code halfLife}.
 *
 * @param high from this score on the node is FLAPPING, more than {@code low}, at most 1,000
 * @param low below this score it is no longer FLAPPING, if it has been healthy for {@code minimumHealthy}
 * @param halfLife at least 1 s
 */
public record Flapping(double high, double low, Duration halfLife) {

    public Flapping {
        if (!(low > 0) || !(high > low) || high > 1_000) {
            throw new IllegalArgumentException(
                    "flapping.high must be more than flapping.low, which must be more than 0, were " + high + " and "
                            + low);
        }
        if (halfLife.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("flapping.halfLife must be at least 1 s, was " + halfLife);
        }
    }
}
