package io.evenkeel.replication.rules;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Some indices of a formed cluster, at one version of its cluster state.
 *
 * @param indices by name
 */
public record Catalog(String clusterUuid, String stateUuid, long version, Map<String, IndexMetadata> indices) {

    /** Null if the name is free, or stands for another index by now. */
    public @Nullable IndexMetadata find(String name, @Nullable String uuid) {
        var index = indices.get(name);
        return index != null && index.uuid().equals(uuid) ? index : null;
    }

    /** The names of the indices that each alias stands for. */
    public Map<String, Set<String>> aliases() {
        var aliases = new TreeMap<String, Set<String>>();
        indices.forEach((name, index) -> index.aliases()
                .forEach(alias -> aliases.computeIfAbsent(alias, _ -> new TreeSet<>()).add(name)));
        return aliases;
    }
}
