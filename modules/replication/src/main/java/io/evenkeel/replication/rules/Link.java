package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Ties an index of the source to its copy, which has the same name.
 *
 * @param selectedBy the pattern that has found it. An index that was found by its alias still follows after a swap
 * @param sourceVersion of a cluster state that has the index. An older one proves no deletion
 * @param targetUuid null until the copy is created
 * @param soleAliases those that have stood for this copy alone. An index that takes one over is its successor
 */
public record Link(String selectedBy, String sourceCluster, long sourceVersion, String sourceUuid,
        Instant sourceCreatedAt, @Nullable String targetUuid, Set<String> soleAliases) {

    public static Link to(String selectedBy, Catalog cluster, IndexMetadata source) {
        return new Link(selectedBy, cluster.clusterUuid(), cluster.version(), source.uuid(), source.createdAt(), null,
                Set.of());
    }

    public Link withCopy(String uuid) {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, uuid, soleAliases);
    }

    public Link withSoleAlias(String alias) {
        var aliases = new TreeSet<>(soleAliases);
        aliases.add(alias);
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid, aliases);
    }
}
