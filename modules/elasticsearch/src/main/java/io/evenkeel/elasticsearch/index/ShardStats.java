package io.evenkeel.elasticsearch.index;

import java.util.Collection;

/**
 * The statistics of an active primary shard. Sequence numbers start at 0, so -1 means that the shard was never written.
 *
 * @param node the id of the node that has the shard
 * @param history the {@code history_uuid}, which changes after a restore or a data loss
 * @param checkpoint the global checkpoint. No replica promotion can roll back a write up to this sequence number
 * @param documents the number of documents as of the last refresh, including nested ones
 */
public record ShardStats(String node, String history, long maxSeqNo, long checkpoint, long documents) {

    /**
     * Returns whether the shard has documents, but has never used a sequence number. That can also show for a moment at
     * its first write, because the engine reads the sequence numbers before it counts.
     */
    public boolean lacksSeqNos() {
        return documents > 0 && maxSeqNo < 0;
    }

    /** Returns how many sequence numbers these shards have used. The number grows with each write to one of them. */
    public static long countWrites(Collection<ShardStats> shards) {
        return shards.stream().mapToLong(shard -> shard.maxSeqNo() + 1).sum();
    }
}
