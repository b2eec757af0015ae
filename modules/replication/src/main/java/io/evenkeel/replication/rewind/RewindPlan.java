package io.evenkeel.replication.rewind;

import io.evenkeel.core.text.Counts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a rewind would change in the inactive cluster. */
public record RewindPlan(List<Entry> indices) {

    /** Above it, a person confirms the plan. */
    public static final int MAX_AUTOMATIC = 10_000;

    public enum Action {
        /** Saves and undoes the unreplicated writes, and copies what has changed. */
        REWIND,
        /** Keeps the whole index as a hidden one, and fills the name again if the active cluster has it. */
        REFILL
    }

    /**
     * @param undone the writes and deletes that it saves, or the documents of the index that it hides
     * @param reason for a refill, or why it needs a person; otherwise null
     * @param needsPerson whether a failover does not explain it
     */
    public record Entry(String index, Action action, long undone, @Nullable String reason, boolean needsPerson) {}

    public long undone() {
        return indices.stream().mapToLong(Entry::undone).sum();
    }

    /** Why it must not start by itself. */
    public Optional<String> findDoubt() {
        return indices.stream()
                .filter(Entry::needsPerson)
                .findFirst()
                .map(entry -> entry.index() + ": " + entry.reason())
                .or(() -> undone() > MAX_AUTOMATIC
                        ? Optional.of("the rewind would undo " + Counts.exact(undone(), "write")
                                + ", and the limit for an automatic one is " + Counts.exact(MAX_AUTOMATIC))
                        : Optional.empty());
    }
}
