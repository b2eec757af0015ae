package io.evenkeel.replication.rewind;

import io.evenkeel.elasticsearch.Progress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which deletes the scans of one rewind have found, so that carrying out a plan does not read all ids a
 * second time. It also counts how far the scans are. Thread-safe.
 */
final class Scans {

    /** About 10 MB. The shards that do not fit are scanned again. */
    private static final int MAX_IDS = 100_000;

    /**
     * Everything that the result of a scan depends on. The active cluster is no part of it: its writes can only turn a
     * delete that was found into none, and each one is checked again.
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

    /** Whether a scan that has found so many deletes may still be remembered. */
    synchronized boolean hasRoomFor(int more) {
        return ids + more <= MAX_IDS;
    }

    synchronized void remember(Key key, List<String> found) {
        if (hasRoomFor(found.size())) {
            deletes.put(key, found);
            ids += found.size();
        }
    }

    /** @param documents of all shards that may be scanned */
    synchronized void reportTo(Progress listener, long documents) {
        progress = listener;
        total = documents;
    }

    /** Counts documents that were compared, or that turned out to need no comparison. */
    synchronized void advance(long documents) throws InterruptedException {
        scanned += documents;
        progress.report("comparing documents", Math.min(scanned, total), total);
    }
}
