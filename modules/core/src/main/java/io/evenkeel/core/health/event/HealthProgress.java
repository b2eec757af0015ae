package io.evenkeel.core.health.event;

import java.time.Instant;

/**
 * A watermark: the HEALTH application has processed a partition up to this time. It is published after the transitions,
 * in the same transaction, so a consumer of this record has already consumed those transitions.
 *
 * @param partition the partition of {@code probe-results}, starting at 0
 * @param evaluatedUpTo the newest append time of the partition
 */
public record HealthProgress(int partition, Instant evaluatedUpTo) {
    public HealthProgress {
        if (partition < 0) {
            throw new IllegalArgumentException("partition must be >= 0, was " + partition);
        }
    }
}
