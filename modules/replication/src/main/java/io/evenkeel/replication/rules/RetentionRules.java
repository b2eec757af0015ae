package io.evenkeel.replication.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when the target may delete the retired copy of an index that the source has deleted.
 *
 * <p>
 * After a rebuild, the index has a <em>successor</em>, which has taken over its name or its alias. The old copy then
 * expires after a day, or earlier if disk space is low. If the user has configured a longer retention, that applies
 * unless the successor has the same ids. Without a successor, the copy may be the only place where its documents still
 * exist. It then expires only after a retention that the user has configured, and never earlier.
 */
public final class RetentionRules {

    public static final Duration AFTER = Duration.ofHours(24);

    /**
     * The shortest retention that may be configured for the copy of a deleted index. Anything shorter would leave no
     * time to notice an accidental deletion.
     */
    public static final Duration SHORTEST_RETENTION = Duration.ofHours(1);
    public static final Duration LONGEST_RETENTION = Duration.ofDays(3_650);

    /**
     * The disk usage above which a retired copy with a complete successor is deleted early. It is the default low disk
     * watermark of both engines, above which no further shards are allocated to a node.
     */
    public static final double DISK_SHORT = 0.85;

    /**
     * The usage of the disk and of the shard limit at which the operator is warned about retired copies that never
     * expire. The warning comes before the low watermark or the shard limit blocks the next new index.
     */
    private static final double DISK_WARNING = 0.75;
    private static final double SHARDS_WARNING = 0.8;

    private RetentionRules() {}

    /**
     * Returns the registry entry to store with a retired copy when the source deletes its index. It drops any alias
     * that has since moved through several indices, such as an alias for the current day, because such an alias does
     * not identify a successor.
     */
    public static FollowedIndex atDeletion(FollowedIndex link, Registry registry) {
        var newer = registry.links()
                .values()
                .stream()
                .filter(other -> other.sourceCreatedAt().isAfter(link.sourceCreatedAt()))
                .toList();
        return link.withSoleAliases(link.soleAliases()
                .stream()
                .filter(alias -> newer.stream().filter(other -> other.soleAliases().contains(alias)).count() < 2)
                .collect(Collectors.toSet()));
    }

    /**
     * Returns whether the copy can expire only if the user has configured a retention. That is the case if the source
     * has deleted the index, and no other index has succeeded it.
     */
    public static boolean needsRetention(RetiredCopy copy, IndexRules rules) {
        var deleted = copy.deleted();
        var source = rules.source();
        return deleted != null && copy.mayExpire() && !copy.awaitsSuccessor()
                && deleted.sourceCluster().equals(source.clusterUuid())
                && source.indices().values().stream().flatMap(IndexMetadata::names).noneMatch(copy.name()::equals)
                && findSuccessors(copy, rules.target(), rules.registry()).isEmpty();
    }

    /**
     * Returns whether the target is close enough to its disk or shard limit to warn the operator. Both arguments are
     * fractions, where 1 means full.
     */
    public static boolean isRunningOut(double diskUsed, double shardsUsed) {
        return diskUsed >= DISK_WARNING || shardsUsed >= SHARDS_WARNING;
    }

    /**
     * Returns the copies that have taken over the name or one of the aliases of a retired copy. An alias counts only if
     * it pointed to the old index alone and now points to the new index alone, as in a rebuild.
     */
    public static Set<String> findSuccessors(RetiredCopy copy, Catalog target, Registry registry) {
        var deleted = copy.deleted();
        if (deleted == null || !copy.mayExpire()) {
            return Set.of();
        }
        var aliases = target.aliases();
        var names = new ArrayList<>(deleted.soleAliases());
        names.addFirst(copy.name());
        var successors = new HashSet<String>();
        for (String name : names) {
            var indices = aliases.getOrDefault(name, Set.of(name));
            if (indices.size() != 1) {
                continue;
            }
            String index = indices.iterator().next();
            var link = registry.links().get(index);
            if (link != null && link.sourceCreatedAt().isAfter(deleted.sourceCreatedAt())
                    && target.find(index, link.targetUuid()) != null) {
                successors.add(index);
            }
        }
        return successors;
    }

    /**
     * Returns whether a successor has at least half as many documents as the retired copy. An application that writes
     * to a deleted index creates an almost empty one, which must not count as a rebuild.
     */
    public static boolean isComplete(long successorDocuments, long retiredDocuments) {
        return 2 * successorDocuments >= retiredDocuments;
    }

    /**
     * Returns whether a copy that has a complete successor may be deleted now.
     *
     * @param diskUsed the disk usage of the fullest node of the target, from 0 to 1
     */
    public static boolean isDue(RetiredCopy copy, Instant now, double diskUsed) {
        return diskUsed > DISK_SHORT || isOlder(copy, AFTER, now);
    }

    public static boolean isOlder(RetiredCopy copy, Duration retention, Instant now) {
        return !now.isBefore(copy.at().plus(retention));
    }
}
