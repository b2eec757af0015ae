package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import org.jspecify.annotations.Nullable;
/**
 * What an agent has seen of the writes to the direct indices of a service in one cluster. It is also read from a
 * cluster without a master, because OpenSearch accepts writes in that state and Elasticsearch does not.
 *
 * @param isBlocked whether each node that responded has no master, and has a global block that rejects all writes
 * @param seqNos a digest of the highest sequence numbers of all primary shards. Each write changes it. Null if a shard
 *     could not be read
 */
public record WriteActivity(ClusterId cluster, boolean isBlocked, @Nullable String seqNos) {}
