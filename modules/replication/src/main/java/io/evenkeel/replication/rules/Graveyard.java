package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.index.BackingIndex;
import java.time.Instant;
import java.util.Map;

/**
 * The indices that a cluster remembers having deleted.
 *
 * @param deleted the time of the last deletion, by index name
 * @param tombstones the number of deletions, of which a cluster keeps only the newest
 */
public record Graveyard(Map<String, Instant> deleted, int tombstones) {

    /** The default of {@code cluster.indices.tombstones.size}. */
    private static final int CAPACITY = 500;

    /** Returns whether the cluster may have had, and deleted, the counterpart of an index of the other cluster. */
    public boolean mayContain(IndexMetadata index) {
        for (var each : deleted.entrySet()) {
            if (BackingIndex.streamOrIndex(each.getKey()).equals(index.label())
                    && each.getValue().isAfter(index.createdAt())) {
                return true;
            }
        }
        return tombstones >= CAPACITY && deleted.values().stream().allMatch(index.createdAt()::isBefore);
    }
}
