package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What replication has created in a target. It is one document there, so each change is atomic.
 *
 * @param links by the name of the index
 * @param definitions by the path of a template or a pipeline, the digests of its last two versions that replication has
 *     written
 */
public record Registry(Map<String, Link> links, List<RetiredCopy> retired, Map<String, List<Long>> definitions) {

    /** The hidden index that has the registry and the positions. */
    public static final String INDEX = ReservedNames.REPLICATION_STATE;
    /** The hidden index in which a rewind saves the writes that it undoes. */
    public static final String UNREPLICATED = ReservedNames.UNREPLICATED_WRITES;
    public static final Registry EMPTY = new Registry(Map.of(), List.of(), Map.of());

    public Registry {
        requireNonNull(links);
        requireNonNull(retired);
        requireNonNull(definitions);
    }

    /** Changes nothing if another process was faster. Null stands for no link. */
    public Registry replaceLink(String name, @Nullable Link expected, @Nullable Link next) {
        if (!Objects.equals(links.get(name), expected)) {
            return this;
        }
        var changed = new TreeMap<>(links);
        changed.compute(name, (_, _) -> next);
        return new Registry(changed, retired, definitions);
    }

    /** Changes nothing if another process has changed the link, or has retired the copy. */
    public Registry retire(RetiredCopy copy, @Nullable Link expected) {
        return findRetired(copy.uuid()).isPresent() || !Objects.equals(links.get(copy.name()), expected)
                ? this
                : new Registry(links, Stream.concat(retired.stream(), Stream.of(copy)).toList(), definitions);
    }

    public Registry allowExpiry(RetiredCopy copy) {
        return new Registry(links, retired.stream().map(each -> each.equals(copy) ? copy.expiring() : each).toList(),
                definitions);
    }

    public Registry forget(RetiredCopy copy) {
        return new Registry(links, retired.stream().filter(each -> !each.equals(copy)).toList(), definitions);
    }

    /** @param uuid that it had under its own name */
    public Optional<RetiredCopy> findRetired(String uuid) {
        return retired.stream().filter(copy -> copy.uuid().equals(uuid)).findFirst();
    }

    public Registry withDefinition(String path, List<Long> digests) {
        var changed = new TreeMap<>(definitions);
        changed.put(path, digests);
        return new Registry(links, retired, changed);
    }
}
