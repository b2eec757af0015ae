package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The broker time up to which each partition of the HEALTH application has processed its inputs.
 *
 * <p>
 * Watermarks are never stored. Each takeover would have to restore 12 updates per second, and the next update arrives
 * within two seconds anyway.
 */
public final class HealthWatermarks {

    private final Table<Instant> evaluatedUpTo;
    private final ToIntFunction<ClusterId> partitions;

    /**
     * Registers the table of watermarks.
     *
     * @param partitions maps a cluster to the partition of the HEALTH application that evaluates it
     */
    public HealthWatermarks(Tables tables, ToIntFunction<ClusterId> partitions) {
        this.evaluatedUpTo = tables.table("health-watermark", Instant.class);
        this.partitions = partitions;
    }

    ToIntFunction<ClusterId> partitions() {
        return partitions;
    }

    /** Returns the partition that evaluates this cluster. */
    public int partition(ClusterId cluster) {
        return partitions.applyAsInt(cluster);
    }

    /**
     * Returns up to when the HEALTH application has evaluated this cluster, or empty if no watermark has arrived since
     * the process started.
     */
    public Optional<Instant> of(ClusterId cluster) {
        return Optional.ofNullable(evaluatedUpTo.get(key(partition(cluster))));
    }

    /** Advances the watermark of a partition. A repeated record never moves it back. */
    public void advance(int partition, Instant upTo) {
        var known = evaluatedUpTo.get(key(partition));
        if (known == null || upTo.isAfter(known)) {
            evaluatedUpTo.putUnsaved(key(partition), upTo);
        }
    }

    /** Returns the oldest watermark if it is before the limit, and empty otherwise. */
    public Optional<Instant> stalledSince(Instant limit) {
        return evaluatedUpTo.values().stream().filter(upTo -> upTo.isBefore(limit)).min(Comparator.naturalOrder());
    }

    /** Returns whether the watermark for this cluster is known and is before the limit. */
    public boolean isStalled(ClusterId cluster, Instant limit) {
        return of(cluster).filter(upTo -> upTo.isBefore(limit)).isPresent();
    }

    private static String key(int partition) {
        return Integer.toString(partition);
    }
}
