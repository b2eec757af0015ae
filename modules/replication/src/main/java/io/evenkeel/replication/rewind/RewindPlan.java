package io.evenkeel.replication.rewind;

import io.evenkeel.core.text.Counts;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
        RESYNC,
        /** Carries the lines of a log index over, because the active cluster has no copy of that index. */
        DRAIN
    }

    /**
     * The plan for one index.
     *
     * @param undone the number of writes and deletes that are saved, or the number of documents in the index that is
     *     hidden
     * @param reason why the index is resynced or needs an operator; otherwise null
     * @param needsPerson whether an operator must confirm the entry, because a failover does not explain it
     * @param carried the number of log lines that are written to the active cluster
     */
    public record Entry(String index, Action action, long undone, @Nullable String reason, boolean needsPerson,
            long carried) {

        public Entry(String index, Action action, long undone, @Nullable String reason, boolean needsPerson) {
            this(index, action, undone, reason, needsPerson, 0);
        }

        /** Adds another generation of the same data stream. */
        private Entry plus(Entry other) {
            var first = Comparator.comparing((Entry entry) -> entry.action != Action.RESYNC)
                    .thenComparing(entry -> !entry.needsPerson)
                    .thenComparing(Entry::action);
            var main = Collections.min(List.of(this, other), first);
            return new Entry(index, main.action, undone + other.undone, main.reason, needsPerson || other.needsPerson,
                    carried + other.carried);
        }
    }

    /** Sorts the entries, and merges those with the same name, which are the generations of one data stream. */
    static RewindPlan of(List<Entry> entries) {
        return new RewindPlan(List.copyOf(entries.stream()
                .collect(Collectors.toMap(Entry::index, entry -> entry, Entry::plus, TreeMap::new))
                .values()));
    }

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
