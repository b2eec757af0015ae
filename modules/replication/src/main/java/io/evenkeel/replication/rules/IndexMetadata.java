package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An index, as the cluster state describes it.
 *
 * @param createdAt a restore keeps it
 * @param routingShards together with {@code shards}, it decides which shard has an id
 * @param hidesMetadata whether it has {@code index.blocks.metadata}, which fails each request that names it with others
 * @param primaryTerms by shard. A promotion or a restart of the primary raises it
 * @param version rises with each change of its mapping or its settings
 */
public record IndexMetadata(String name, String uuid, Instant createdAt, int shards, int routingShards, boolean isOpen,
        boolean isHidden, boolean hidesMetadata, List<Long> primaryTerms, long version, Set<String> aliases) {

    /** Its own name and its aliases. */
    public Stream<String> names() {
        return Stream.concat(Stream.of(name), aliases.stream());
    }
}
