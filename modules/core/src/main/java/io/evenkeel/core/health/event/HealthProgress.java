package io.evenkeel.core.health.event;

import java.time.Instant;

/**
 * HEALTH has processed a partition up to this time. It is written after the transitions, in the same transaction, so
 * that a reader of this record has already read them.
 *
 * @param partition of {@code probe-results}, from 0
 * @param evaluatedUpTo newest append time of the partition
 */
public record HealthProgress(int partition, Instant evaluatedUpTo) {
    public HealthProgress {
        if (partition < 0) {
            throw new IllegalArgumentException("partition must be >= 0, was " + partition);
        }
    }
}
