package io.evenkeel.replication.rewind;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.List;
import java.util.Set;

/**
 * Selects saved writes. A write must match one of the indices and one of the ids. An empty list matches every write.
 *
 * @param indices names or patterns of indices, or of their data streams, or of the aliases that they had. See
 *     {@link IndexPattern}
 * @param ids exact document ids, with any routing
 */
public record WriteFilter(List<IndexPattern> indices, Set<String> ids) {

    public static final WriteFilter ALL = new WriteFilter(List.of(), Set.of());

    public boolean selects(UnreplicatedWrite write) {
        return (ids.isEmpty() || ids.contains(write.id()))
                && (indices.isEmpty() || indices.stream().anyMatch(pattern -> matches(pattern, write)));
    }

    static boolean matches(IndexPattern pattern, UnreplicatedWrite write) {
        return pattern.selects(write.index(), write.aliases())
                || pattern.selects(BackingIndex.streamOrIndex(write.index()), Set.of());
    }
}
