package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.elasticsearch.index.Rollover;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An index, as the cluster state describes it.
 *
 * @param createdAt the creation time, which a snapshot restore preserves
 * @param routingShards together with {@code shards}, determines the shard of a document id
 * @param hidesMetadata whether the index has {@code index.blocks.metadata}, which fails any request that lists it
 *     together with other indices
 * @param blocksReads whether the index has {@code index.blocks.read}, which fails its searches
 * @param primaryTerms by shard number. A term increases when a replica is promoted or the primary restarts
 * @param version increases with each change to the mapping or the settings
 * @param rolledOver the aliases that a rollover has moved on from this index
 */
public record IndexMetadata(String name, String uuid, Instant createdAt, int shards, int routingShards, boolean isOpen,
        boolean isHidden, boolean hidesMetadata, boolean blocksReads, List<Long> primaryTerms, long version,
        Set<String> aliases, Set<String> rolledOver, boolean isOfOpenSearch) {

    public IndexMetadata(String name, String uuid, Instant createdAt, int shards, int routingShards, boolean isOpen,
            boolean isHidden, boolean hidesMetadata, boolean blocksReads, List<Long> primaryTerms, long version,
            Set<String> aliases, Set<String> rolledOver) {
        this(name, uuid, createdAt, shards, routingShards, isOpen, isHidden, hidesMetadata, blocksReads, primaryTerms,
                version, aliases, rolledOver, false);
    }

    /** Returns whether the index is a generation of a data stream. */
    public boolean isBacking() {
        return BackingIndex.isName(name);
    }

    /** Returns the name by which users know the index. For a backing index, that is the name of its data stream. */
    public String label() {
        return isBacking() && !isOfOpenSearch
                ? Rollover.stem(name.substring(BackingIndex.PREFIX.length()))
                : BackingIndex.streamOrIndex(name);
    }

    /** Call this only if the index {@link #isBacking}. */
    public long generation() {
        return requireNonNull(BackingIndex.parse(name)).generation();
    }

    /** Returns the name of the index, and those of its aliases or its data stream. */
    public Stream<String> names() {
        return Stream.concat(isBacking() ? Stream.of(name, label()) : Stream.of(name), aliases.stream());
    }
}
