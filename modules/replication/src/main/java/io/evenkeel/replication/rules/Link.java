package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Ties an index of the source to its copy, which has the same name.
 *
 * @param selectedBy the pattern that has found it. An index that was found by its alias still follows after a swap,
 *     until the process exits
 * @param sourceVersion of a cluster state that has the index. An older one proves no deletion
 * @param targetUuid null until the copy is created; likewise {@code targetCreatedAt}
 * @param soleAliases those that have stood for this copy alone. An index that takes one over is its successor
 * @param aliases those that the index last had in both clusters. A rewind finds unreplicated changes by them
 * @param isTurned whether a rewind has begun to make the copy the source
 */
public record Link(String selectedBy, String sourceCluster, long sourceVersion, String sourceUuid,
        Instant sourceCreatedAt, @Nullable String targetUuid, @Nullable Instant targetCreatedAt,
        Set<String> soleAliases, Set<String> aliases, boolean isTurned) {

    public Link {
        requireNonNull(selectedBy);
        requireNonNull(sourceCluster);
        requireNonNull(sourceUuid);
        requireNonNull(sourceCreatedAt);
        requireNonNull(soleAliases);
        requireNonNull(aliases);
    }

    public static Link to(String selectedBy, Catalog cluster, IndexMetadata source) {
        return new Link(selectedBy, cluster.clusterUuid(), cluster.version(), source.uuid(), source.createdAt(), null,
                null, Set.of(), Set.of(), false);
    }

    public Link withCopy(IndexMetadata copy) {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, copy.uuid(),
                copy.createdAt(), soleAliases, aliases, isTurned);
    }

    public Link withoutCopy() {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, null, null, soleAliases,
                aliases, isTurned);
    }

    public Link turned(boolean next) {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, soleAliases, aliases, next);
    }

    /**
     * For the other direction.
     *
     * @param cluster that has the copy
     */
    public Link reversed(Catalog cluster) {
        return new Link(selectedBy, cluster.clusterUuid(), cluster.version(), requireNonNull(targetUuid),
                requireNonNull(targetCreatedAt), sourceUuid, sourceCreatedAt, Set.of(), aliases, false);
    }

    public Link withSoleAlias(String alias) {
        var all = new TreeSet<>(soleAliases);
        all.add(alias);
        return withSoleAliases(all);
    }

    Link withSoleAliases(Set<String> next) {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, next, aliases, isTurned);
    }

    public Link withAliases(Set<String> next) {
        return new Link(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, soleAliases, next, isTurned);
    }
}
