package io.evenkeel.replication.rules;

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
        Set<String> aliases, Set<String> rolledOver) {

    /** Returns the name of the index and its aliases. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(name), aliases.stream());
    }
}
