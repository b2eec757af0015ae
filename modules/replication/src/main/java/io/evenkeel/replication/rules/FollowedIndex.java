package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Registry} entry that ties an index of the source to its copy, which has the same name. The entries are
 * stored in the field {@code links}, so the code also calls an entry a <em>link</em>.
 *
 * <p>
 * The UUIDs prove that both indices are still the ones that replication started with. The cluster that holds the entry
 * is the target, so the entries also record the direction of replication.
 *
 * @param selectedBy the pattern that selected the index. An index that was selected through an alias is still
 *     replicated after that alias moves, until the process exits
 * @param sourceCluster the UUID of the source cluster
 * @param sourceVersion the version of a cluster state that contains the index. If an older state lacks the index, that
 *     does not prove a deletion
 * @param targetUuid the UUID of the copy; null until the copy is created
 * @param targetCreatedAt the creation time of the copy; null until the copy is created
 * @param soleAliases the aliases that have pointed to this copy alone. An index that takes over one of them is its
 *     successor
 * @param aliases the aliases that the index last had in both clusters. A rewind uses them to find unreplicated alias
 *     changes
 * @param movingAliases the aliases that replication has begun to add to the copy, or to remove from it, since
 *     {@code aliases} was recorded. After a crash, it is unknown whether those requests were executed
 * @param isTurned whether a rewind has begun to reverse replication, so that the copy becomes the source
 */
public record FollowedIndex(String selectedBy, String sourceCluster, long sourceVersion, String sourceUuid,
        Instant sourceCreatedAt, @Nullable String targetUuid, @Nullable Instant targetCreatedAt,
        Set<String> soleAliases, Set<String> aliases, Set<String> movingAliases, boolean isTurned) {

    public FollowedIndex {
        requireNonNull(selectedBy);
        requireNonNull(sourceCluster);
        requireNonNull(sourceUuid);
        requireNonNull(sourceCreatedAt);
        requireNonNull(soleAliases);
        requireNonNull(aliases);
        requireNonNull(movingAliases);
    }

    public static FollowedIndex to(String selectedBy, Catalog cluster, IndexMetadata source) {
        return new FollowedIndex(selectedBy, cluster.clusterUuid(), cluster.version(), source.uuid(),
                source.createdAt(), null, null, Set.of(), Set.of(), Set.of(), false);
    }

    FollowedIndex withSelectedBy(String pattern) {
        return new FollowedIndex(pattern, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, soleAliases, aliases, movingAliases, isTurned);
    }

    public FollowedIndex withCopy(IndexMetadata copy) {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, copy.uuid(),
                copy.createdAt(), soleAliases, aliases, movingAliases, isTurned);
    }

    /** A restored index keeps the creation time of its source, so the entry makes it a moment newer. */
    public FollowedIndex withRestoredCopy(IndexMetadata copy) {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, copy.uuid(),
                sourceCreatedAt.plusMillis(1), soleAliases, aliases, movingAliases, isTurned);
    }

    /** Returns whether the source is known to be older than its copy, and so has not begun as a copy of it. */
    public boolean hasOlderSource() {
        return targetCreatedAt != null && !sourceCreatedAt.isAfter(targetCreatedAt);
    }

    public FollowedIndex withoutCopy() {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, null, null,
                soleAliases, aliases, movingAliases, isTurned);
    }

    public FollowedIndex turned(boolean next) {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, soleAliases, aliases, movingAliases, next);
    }

    /**
     * Returns the entry for the opposite direction.
     *
     * @param cluster the cluster that has the copy, and becomes the source
     */
    public FollowedIndex reversed(Catalog cluster) {
        return new FollowedIndex(selectedBy, cluster.clusterUuid(), cluster.version(), requireNonNull(targetUuid),
                requireNonNull(targetCreatedAt), sourceUuid, sourceCreatedAt, Set.of(), aliases, movingAliases, false);
    }

    public FollowedIndex plusSoleAliases(Set<String> more) {
        var all = new TreeSet<>(soleAliases);
        all.addAll(more);
        return withSoleAliases(all);
    }

    FollowedIndex withSoleAliases(Set<String> next) {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, next, aliases, movingAliases, isTurned);
    }

    FollowedIndex withAliases(Set<String> next, Set<String> moving) {
        return new FollowedIndex(selectedBy, sourceCluster, sourceVersion, sourceUuid, sourceCreatedAt, targetUuid,
                targetCreatedAt, soleAliases, next, moving, isTurned);
    }

    /** Returns whether replication may have left this alias on the copy. */
    public boolean mayHaveAlias(String alias) {
        return aliases.contains(alias) || movingAliases.contains(alias);
    }

    /** Returns whether replication may have left the copy without this alias. */
    public boolean mayLackAlias(String alias) {
        return !aliases.contains(alias) || movingAliases.contains(alias);
    }
}
