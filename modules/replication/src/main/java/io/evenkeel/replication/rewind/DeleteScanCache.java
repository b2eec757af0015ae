package io.evenkeel.replication.rewind;

import io.evenkeel.elasticsearch.Progress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the deletes that the scans of one rewind have found, so that executing a plan does not read all ids a second
 * time. It also tracks the progress of the scans. Thread-safe.
 */
final class DeleteScanCache {

    /** The maximum number of cached document ids, about 10 MB. Shards whose deletes do not fit are scanned again. */
    private static final int MAX_IDS = 100_000;

    /**
     * The state of one shard of the target on which a cached scan depends. The state of the active cluster is not part
     * of the key. Its writes can only invalidate a delete that was found, and each cached delete is checked again.
     */
    record Key(String index, int shard, long term, String history, long maxSeqNo, ShardRewind.Fork fork) {}

    private final Map<Key, List<String>> deletes = new HashMap<>();
    private int ids;

    private Progress progress = Progress.NONE;
    private long total;
    private long scanned;

    synchronized Optional<List<String>> findDeletes(Key key) {
        return Optional.ofNullable(deletes.get(key));
    }

    /** Returns whether the cache has room for this many more deletes. */
    synchronized boolean hasRoomFor(int more) {
        return ids + more <= MAX_IDS;
    }

    synchronized void remember(Key key, List<String> found) {
        if (hasRoomFor(found.size())) {
            deletes.put(key, found);
            ids += found.size();
        }
    }

    /**
     * Sets the listener that receives the progress of the scans.
     *
     * @param documents the total number of documents in all shards that may be scanned
     */
    synchronized void reportTo(Progress listener, long documents) {
        progress = listener;
        total = documents;
    }

    /** Advances the progress by documents that were compared, or that turned out to need no comparison. */
    synchronized void advance(long documents) throws InterruptedException {
        scanned += documents;
        progress.report("comparing documents", Math.min(scanned, total), total);
    }
}
