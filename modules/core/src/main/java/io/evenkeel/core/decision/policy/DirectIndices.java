package io.evenkeel.core.decision.policy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The indices of a service that applications write to directly, not through Kafka. Agents compare all of them together
 * between the two clusters.
 *
 * @param entries never empty
 */
public record DirectIndices(List<DirectIndex> entries) {

    static final Duration LONGEST_INTERVAL = Duration.ofSeconds(30);

    public DirectIndices {
        entries = List.copyOf(entries);
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("entries must have at least one index");
        }
    }

    public static DirectIndices of(DirectIndex... entries) {
        return new DirectIndices(List.of(entries));
    }

    public List<String> names() {
        return entries.stream().map(DirectIndex::name).toList();
    }

    /**
     * Returns the interval at which each vantage point compares the clusters: a quarter of the shortest {@code maxLag},
     * limited to between 2 s and 30 s.
     */
    public Duration interval() {
        return Duration.ofSeconds(Math.clamp(Collections.min(lags()).toSeconds() / 4, 2, LONGEST_INTERVAL.toSeconds()));
    }

    /** Returns how long a comparison stays valid. This allows for one lost comparison, followed by a slow one. */
    public Duration maxAge() {
        return interval().multipliedBy(2).plusSeconds(20);
    }

    /** Returns for how long a write attempt counts as recent: the interval, and at least 10 s. */
    public Duration quietPeriod() {
        return Collections.max(List.of(interval(), Duration.ofSeconds(10)));
    }

    private List<Duration> lags() {
        return entries.stream().map(DirectIndex::maxLag).toList();
    }
}
