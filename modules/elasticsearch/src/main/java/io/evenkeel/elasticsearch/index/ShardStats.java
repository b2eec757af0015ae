package io.evenkeel.elasticsearch.index;

/**
 * The active primary of a shard. Sequence numbers start at 0, so -1 means that it was never written.
 *
 * @param history its {@code history_uuid}. A restore or a loss of data changes it
 * @param checkpoint the global checkpoint: no promotion can undo a write up to this number
 * @param documents as of the last refresh, with nested ones
 */
public record ShardStats(String node, String history, long maxSeqNo, long checkpoint, long documents) {}
