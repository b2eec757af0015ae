package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The record of everything that replication has created in a target: copies, retired copies and definitions. It is
 * stored as a single document in the target, so each change is atomic. Immutable.
 *
 * <p>
 * Methods that take an {@code expected} value work like compare-and-set. They return the registry unchanged if another
 * process got there first.
 *
 * @param links the followed indices, by name
 * @param definitions the digest of the version that replication has written of each definition, by its path. Until a
 *     replacement has succeeded, the digest of the old version comes first
 * @param closures the copies that replication has closed, by name
 * @param definitionSources the UUID of the cluster from which each definition was copied, by its path. A path is absent
 *     until the definition has arrived. Null if an older version of Evenkeel has written the registry
 * @param cloneBlocks the write blocks that a rewind has set to clone an index, by index name
 */
public record Registry(Map<String, FollowedIndex> links, List<RetiredCopy> retired, Map<String, List<Long>> definitions,
        Map<String, Closure> closures, @Nullable Map<String, String> definitionSources,
        @Nullable Map<String, CloneBlock> cloneBlocks) {

    /** The hidden index that stores the registry and the positions. */
    public static final String INDEX = ReservedNames.REPLICATION_STATE;
    /** The hidden index in which a rewind saves the writes that it undoes. */
    public static final String UNREPLICATED = ReservedNames.UNREPLICATED_WRITES;
    public static final Registry EMPTY = new Registry(Map.of(), List.of(), Map.of(), Map.of(), null, null);

    public Registry {
        requireNonNull(links);
        requireNonNull(retired);
        requireNonNull(definitions);
        requireNonNull(closures);
        cloneBlocks = cloneBlocks == null ? Map.of() : Map.copyOf(cloneBlocks);
    }

    @Override
    public Map<String, CloneBlock> cloneBlocks() {
        return requireNonNull(cloneBlocks);
    }

    /**
     * Returns how long changes that can wait should collect before this registry is written again. The time grows with
     * its size, so that such writes have about the same bytes per second with any number of indices.
     */
    public Duration restAfterWrite() {
        return Duration.ofMillis(12L * links.size());
    }

    /** Replaces the entry of an index, unless it is no longer {@code expected}. Null means no entry. */
    public Registry replaceLink(String name, @Nullable FollowedIndex expected, @Nullable FollowedIndex next) {
        if (!Objects.equals(links.get(name), expected)) {
            return this;
        }
        var changed = new TreeMap<>(links);
        changed.compute(name, (_, _) -> next);
        boolean hasReturned = expected == null && next != null;
        return new Registry(changed,
                retired.stream()
                        .map(copy -> hasReturned && copy.name().equals(name) ? copy.awaitingSuccessor(true) : copy)
                        .toList(),
                definitions, closures, definitionSources, cloneBlocks);
    }

    /** Records that an alias is about to move, so that a rewind does not take the move for an unreplicated change. */
    public Registry withMovingAlias(AliasRules.Point point) {
        var changed = new TreeMap<>(links);
        changed.replaceAll((name, link) -> {
            if (!point.indices().contains(name) && !point.removed().contains(name)) {
                return link;
            }
            var moving = new TreeSet<>(link.movingAliases());
            moving.add(point.alias());
            return link.withAliases(link.aliases(), moving)
                    .plusSoleAliases(
                            point.findSoleIndex().equals(Optional.of(name)) ? Set.of(point.alias()) : Set.of());
        });
        return new Registry(changed, retired, definitions, closures, definitionSources, cloneBlocks);
    }

    /** Adds a retired copy, unless another process has changed its entry or has already retired it. */
    public Registry retire(RetiredCopy copy, @Nullable FollowedIndex expected) {
        if (findRetired(copy.uuid()).isPresent() || !Objects.equals(links.get(copy.name()), expected)) {
            return this;
        }
        var all = new ArrayList<>(retired);
        all.add(copy);
        return new Registry(links, List.copyOf(all), definitions, closures, definitionSources, cloneBlocks);
    }

    /**
     * Returns a registry in which the change is applied to one retired copy. An unknown UUID changes nothing.
     *
     * @param uuid the UUID that the copy had under its original name
     */
    public Registry changeRetired(String uuid, UnaryOperator<RetiredCopy> change) {
        return new Registry(links,
                retired.stream().map(copy -> copy.uuid().equals(uuid) ? change.apply(copy) : copy).toList(),
                definitions, closures, definitionSources, cloneBlocks);
    }

    public Registry forget(RetiredCopy copy) {
        return new Registry(links, retired.stream().filter(each -> !each.equals(copy)).toList(), definitions, closures,
                definitionSources, cloneBlocks);
    }

    /** @param uuid the UUID that the copy had under its original name */
    public Optional<RetiredCopy> findRetired(String uuid) {
        return retired.stream().filter(copy -> copy.uuid().equals(uuid)).findFirst();
    }

    /** Returns whether this target has a copy of an index of the cluster with this UUID. */
    boolean follows(String cluster) {
        return links.values().stream().anyMatch(link -> link.sourceCluster().equals(cluster));
    }

    /** Returns whether replication has written this version of a definition, or has tried to. */
    public boolean hasWritten(String path, long digest) {
        return definitions.getOrDefault(path, List.of()).contains(digest);
    }

    /** Returns whether this version of a definition has arrived from this cluster, and was the last one to be sent. */
    public boolean hasCopied(String path, long digest, String cluster) {
        return List.of(digest).equals(definitions.get(path)) && cluster.equals(findSource(path));
    }

    /** Returns the UUID of the cluster from which a definition was copied, or null if that is not known. */
    public @Nullable String findSource(String path) {
        return definitionSources == null ? null : definitionSources.get(path);
    }

    /**
     * Returns a registry that records which versions of a definition replication has written.
     *
     * @param digests null if replication has deleted the definition
     * @param source see {@link #findSource}
     */
    public Registry withDefinition(String path, @Nullable List<Long> digests, @Nullable String source) {
        var changed = new TreeMap<>(definitions);
        changed.compute(path, (_, _) -> digests);
        var sources = new TreeMap<>(Objects.requireNonNullElse(definitionSources, Map.of()));
        sources.compute(path, (_, _) -> source);
        return new Registry(links, retired, changed, closures, sources, cloneBlocks);
    }

    public Optional<Closure> findClosure(IndexMetadata copy) {
        var closure = closures.get(copy.name());
        if (closure == null || !closure.uuid().equals(copy.uuid())) {
            return Optional.empty();
        }
        return Optional.of(closure);
    }

    /**
     * Returns a registry that records that replication has closed the copy with this name.
     *
     * @param closure null to remove the record
     */
    public Registry withClosure(String name, @Nullable Closure closure) {
        var changed = new TreeMap<>(closures);
        changed.compute(name, (_, _) -> closure);
        return new Registry(links, retired, definitions, changed, definitionSources, cloneBlocks);
    }

    /**
     * Returns a registry that records that a rewind has blocked the writes of the index with this name.
     *
     * @param block null to remove the record
     */
    public Registry withCloneBlock(String name, @Nullable CloneBlock block) {
        var changed = new TreeMap<>(cloneBlocks());
        changed.compute(name, (_, _) -> block);
        return new Registry(links, retired, definitions, closures, definitionSources, changed);
    }

    /** Removes a closure, unless another process has replaced it. */
    public Registry withoutClosure(String name, Closure expected) {
        return expected.equals(closures.get(name)) ? withClosure(name, null) : this;
    }
}
