package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * What an agent has seen of the writes to the direct indices of a service in one cluster. It is also read from a
 * cluster without a master, because OpenSearch accepts writes in that state and Elasticsearch does not.
 *
 * @param isBlocked whether each node that responded has no master, and has a global block that rejects all writes
 * @param seqNos null if a shard could not be read
 * @param attempts null if the agent has not looked for them, because the cluster has no master
 */
public record WriteActivity(ClusterId cluster, boolean isBlocked, @Nullable SeqNos seqNos,
        @Nullable WriteAttempts attempts) {

    public WriteActivity(ClusterId cluster, boolean isBlocked, @Nullable SeqNos seqNos) {
        this(cluster, isBlocked, seqNos, null);
    }

    public WriteActivity with(@Nullable WriteAttempts seen) {
        return new WriteActivity(cluster, isBlocked, seqNos, seen);
    }

    /**
     * The sequence numbers of the active primary shards.
     *
     * @param shards a digest of which shards these are
     * @param used how many sequence numbers they have used together. Each write increases it
     */
    public record SeqNos(String shards, long used) {}
}
