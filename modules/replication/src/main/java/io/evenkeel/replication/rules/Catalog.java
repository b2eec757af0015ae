package io.evenkeel.replication.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of some indices of a cluster, taken from one version of its cluster state.
 *
 * @param indices by name
 */
public record Catalog(String clusterUuid, String stateUuid, long version, Map<String, IndexMetadata> indices) {

    /** Returns the index with this name and UUID, or null if the name is unused or now belongs to another index. */
    public @Nullable IndexMetadata find(String name, @Nullable String uuid) {
        var index = indices.get(name);
        return index != null && index.uuid().equals(uuid) ? index : null;
    }

    /** Returns the backing indices of a data stream, oldest first. The last one is its write index. */
    public List<IndexMetadata> generations(String stream) {
        return indices.values()
                .stream()
                .filter(index -> index.isBacking() && index.label().equals(stream))
                .sorted(Comparator.comparingLong(IndexMetadata::generation))
                .toList();
    }

    /** Returns the names of the indices that each alias points to. */
    public Map<String, Set<String>> aliases() {
        var aliases = new TreeMap<String, Set<String>>();
        indices.forEach((name, index) -> index.aliases()
                .forEach(alias -> aliases.computeIfAbsent(alias, _ -> new TreeSet<>()).add(name)));
        return aliases;
    }
}
