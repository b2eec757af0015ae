package io.evenkeel.core.decision.policy;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code indices} that applications write directly, in the active cluster. Evenkeel replicates it to the
 * other cluster, or another program does. Agents compare it in both cases.
 *
 * @param name of an index, alias or data stream, or a pattern with {@code *}. A replicated entry may have exclusions:
 *     see {@link IndexPattern}
 * @param timeField a date field that holds the time at which a document was written; null if Evenkeel replicates it
 * @param maxLag how far a cluster may be behind and still take the traffic
 */
public record DirectIndex(String name, @Nullable String timeField, Duration maxLag) {

    public static DirectIndex replicated(String name, Duration maxLag) {
        return new DirectIndex(name, null, maxLag);
    }

    /** Replication knows its own lag. That of an external index is judged by its documents. */
    public boolean isReplicated() {
        return timeField == null;
    }

    public IndexPattern pattern() {
        return IndexPattern.parse(name);
    }

    /** Whether it names this index, or is a pattern that matches it and does not exclude it. */
    public boolean covers(String index) {
        return pattern().selects(index, List.of());
    }
}
