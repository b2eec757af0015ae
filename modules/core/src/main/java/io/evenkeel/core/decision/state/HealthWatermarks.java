package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Up to when each partition of HEALTH has judged its inputs, in broker time. Never stored: 12 updates a second would
 * have to be restored at each takeover, and the next one arrives within two seconds.
 */
public final class HealthWatermarks {

    private final Table<Instant> evaluatedUpTo;
    private final ToIntFunction<ClusterId> partitions;

    /** @param partitions the partition of HEALTH that judges a cluster */
    public HealthWatermarks(Tables tables, ToIntFunction<ClusterId> partitions) {
        this.evaluatedUpTo = tables.table("health-watermark", Instant.class);
        this.partitions = partitions;
    }

    ToIntFunction<ClusterId> partitions() {
        return partitions;
    }

    /** The partition that judges this cluster. */
    public int partition(ClusterId cluster) {
        return partitions.applyAsInt(cluster);
    }

    /** Empty when none has arrived since the process started. */
    public Optional<Instant> of(ClusterId cluster) {
        return Optional.ofNullable(evaluatedUpTo.get(key(partition(cluster))));
    }

    /** A repeated record does not turn it back. */
    public void advance(int partition, Instant upTo) {
        var known = evaluatedUpTo.get(key(partition));
        if (known == null || upTo.isAfter(known)) {
            evaluatedUpTo.putUnsaved(key(partition), upTo);
        }
    }

    /** Up to when HEALTH has judged everything; empty if that is not before the limit. */
    public Optional<Instant> stalledSince(Instant limit) {
        return evaluatedUpTo.values().stream().filter(upTo -> upTo.isBefore(limit)).min(Comparator.naturalOrder());
    }

    /** Whether HEALTH has judged this cluster up to a time before the limit, and no further. */
    public boolean isStalled(ClusterId cluster, Instant limit) {
        return of(cluster).filter(upTo -> upTo.isBefore(limit)).isPresent();
    }

    private static String key(int partition) {
        return Integer.toString(partition);
    }
}
