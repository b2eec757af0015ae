package io.evenkeel.replication.cluster;

import java.time.Duration;

/**
 * The settings that trade replication lag against load on the clusters.
 *
 * @param parallel how many shards each {@linkplain ConcurrencyLimits.Lane lane} serves at a time
 * @param pollInterval the time between two polls. Each poll that finds new writes refreshes their index in the source
 * @param seedAbove the bytes of primary shards above which an index is seeded, if its cluster has a snapshot repository
 */
public record Pace(int parallel, Duration pollInterval, long seedAbove) {

    /** A smaller index is copied by documents in about the time that a large repository needs to add a snapshot. */
    private static final long SEED_ABOVE = 100L << 20;

    public static final int MAX_PARALLEL = 64;
    public static final Duration SHORTEST_POLL = Duration.ofMillis(100);

    /**
     * The longest poll interval that may be configured. A failover needs a recent poll to distinguish a shard that
     * received no writes from a shard that lags.
     */
    public static final Duration LONGEST_POLL = Duration.ofSeconds(10);

    public static final Pace DEFAULT = new Pace(4, Duration.ofSeconds(1));

    public Pace(int parallel, Duration pollInterval) {
        this(parallel, pollInterval, SEED_ABOVE);
    }

    /** Returns the time after a poll within which the next one ends, unless the source is slow or down. */
    public Duration nextPollWithin() {
        return pollInterval.plusSeconds(3);
    }
}
