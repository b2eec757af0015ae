package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The services whose writers have copied into a cluster. It is one document there.
 *
 * @param patterns those of the replicated indices, by the name of the service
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

    /** The service that replicates this index. */
    public Optional<String> find(IndexMetadata index) {
        return patterns.entrySet()
                .stream()
                .filter(service -> new Selection(service.getValue(), Set.of()).findPattern(index).isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
