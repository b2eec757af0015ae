package io.evenkeel.replication.service;

import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** An index with one shard, in a cluster of {@link ReplicationModel}. */
final class ModelIndex {

    final String name;
    final String uuid;
    final Instant createdAt;
    final Map<Integer, Integer> prices = new HashMap<>();
    final Set<String> aliases = new TreeSet<>();
    final Set<String> rolledOver = new TreeSet<>();
    boolean isOpen = true;
    boolean isAssigned = true;
    /** In the source, the last write. In a copy, the last write of the source that it has. */
    long seqNo = -1;
    /** In the source, the last delete. In a copy, up to which write of the source it has the deletes. */
    long deleteSeqNo = -1;

    ModelIndex(String name, String uuid, Instant createdAt) {
        this.name = name;
        this.uuid = uuid;
        this.createdAt = createdAt;
    }

    IndexMetadata metadata() {
        return new IndexMetadata(name, uuid, createdAt, 1, 1, isOpen, false, false, false, List.of(1L), 1,
                Set.copyOf(aliases), Set.copyOf(rolledOver));
    }

    ShardStats stats() {
        return new ShardStats("node", "history", seqNo, seqNo, prices.size());
    }
}
