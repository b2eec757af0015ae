package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The services whose writers have replicated into a cluster, stored as one document in that cluster.
 * {@code evenkeel replicate} reads it to avoid the indices of the pipeline.
 *
 * @param patterns the patterns of the replicated indices, by service name
 */
public record Owners(Map<String, List<String>> patterns) {

    public static final Owners NONE = new Owners(Map.of());

    public Owners {
        requireNonNull(patterns);
    }

    public Owners with(String service, List<String> replicated) {
        var changed = new TreeMap<>(patterns);
        changed.put(service, replicated);
        return new Owners(changed);
    }

    /** Returns whether a registry entry belongs to the selection of any service. */
    public boolean claims(String name, FollowedIndex link) {
        return patterns.values().stream().anyMatch(each -> new Selection(each, Set.of()).claims(name, link));
    }

    /** Returns the service that replicates this index, if any. */
    public Optional<String> find(IndexMetadata index) {
        return patterns.entrySet()
                .stream()
                .filter(service -> new Selection(service.getValue(), Set.of()).findPattern(index).isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
