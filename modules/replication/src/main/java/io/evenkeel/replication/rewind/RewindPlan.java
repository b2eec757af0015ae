package io.evenkeel.replication.rewind;

import io.evenkeel.core.text.Counts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a rewind would change in the passive cluster. */
public record RewindPlan(List<Entry> indices) {

    /** A rewind that undoes more writes than this needs an operator's confirmation. */
    public static final int MAX_AUTOMATIC = 10_000;

    /** What a rewind does with an index. */
    public enum Action {
        /** Saves and undoes the unreplicated writes, and copies what has changed. */
        REWIND,
        /**
         * Keeps the whole index as a hidden clone, and resyncs it if the active cluster has an index with this name.
         */
        RESYNC
    }

    /**
     * The plan for one index.
     *
     * @param undone the number of writes and deletes that are saved, or the number of documents in the index that is
     *     hidden
     * @param reason why the index is resynced or needs an operator; otherwise null
     * @param needsPerson whether an operator must confirm the entry, because a failover does not explain it
     */
    public record Entry(String index, Action action, long undone, @Nullable String reason, boolean needsPerson) {}

    public long undone() {
        return indices.stream().mapToLong(Entry::undone).sum();
    }

    /** Returns why the rewind must not start automatically, or empty if it may. */
    public Optional<String> findConfirmationReason() {
        for (var entry : indices) {
            if (entry.needsPerson()) {
                return Optional.of(entry.index() + ": " + entry.reason());
            }
        }
        if (undone() > MAX_AUTOMATIC) {
            return Optional.of("the rewind would undo " + Counts.exact(undone(), "write")
                    + ", and the limit for an automatic one is " + Counts.exact(MAX_AUTOMATIC));
        }
        return Optional.empty();
    }
}
