package io.evenkeel.core.decision.policy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code indices} that applications write to directly, in the active cluster. Either Evenkeel or an
 * external program replicates it to the other cluster. Agents compare the two clusters in both cases.
 *
 * @param name the name of an index, alias or data stream, or a pattern with {@code *}. A replicated entry may have
 *     exclusions: see {@link IndexPattern}
 * @param timeField a date field that holds the time at which a document was written; null if Evenkeel replicates the
 *     index
 * @param maxLag how far a cluster may lag and still take the traffic
 * @param aliasesOnly whether clients use these indices only through aliases, so that an index without one does not
 *     matter to them yet. Only a replicated entry can have it
 * @param appends true for a replicated entry with {@code mode: append}, and otherwise null
 */
public record DirectIndex(String name, @Nullable String timeField, Duration maxLag, boolean aliasesOnly,
        @Nullable Boolean appends) {

    public DirectIndex(String name, @Nullable String timeField, Duration maxLag, boolean aliasesOnly) {
        this(name, timeField, maxLag, aliasesOnly, null);
    }

    public DirectIndex(String name, @Nullable String timeField, Duration maxLag) {
        this(name, timeField, maxLag, false);
    }

    public static DirectIndex replicated(String name, Duration maxLag) {
        return new DirectIndex(name, null, maxLag);
    }

    /**
     * Returns the limit of the entry with this pattern, without its exclusions. If the entries have been edited and
     * none has it, the shortest limit applies.
     */
    public static Duration maxLagOf(List<DirectIndex> entries, String inclusion) {
        var own = entries.stream().filter(entry -> entry.pattern().inclusion().equals(inclusion)).toList();
        return Collections.min((own.isEmpty() ? entries : own).stream().map(DirectIndex::maxLag).toList());
    }

    /**
     * Returns whether Evenkeel replicates this entry. Evenkeel's replication reports its own lag, whereas the lag of an
     * external index is inferred from its documents.
     */
    public boolean isReplicated() {
        return timeField == null;
    }

    /** Returns whether the entry has logs, whose shippers only create documents, and may never retry a rejected one. */
    public boolean onlyAppends() {
        return Boolean.TRUE.equals(appends);
    }

    public IndexPattern pattern() {
        return IndexPattern.parse(name);
    }

    /** Returns whether this entry names the index, or has a pattern that matches it and does not exclude it. */
    public boolean covers(String index) {
        return pattern().selects(index, List.of());
    }
}
