package io.evenkeel.replication.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when the target may delete the copy of an index that the source has deleted.
 *
 * <p>
 * After a rebuild, the index has a <em>successor</em>. Its old copy expires after a day, or earlier if a disk is short.
 * Without a successor, the copy may be the only one of its documents. It then expires only after a retention that the
 * user has set, and never earlier.
 */
public final class Expiry {

    public static final Duration AFTER = Duration.ofHours(24);

    /** The range of a retention. A shorter one would leave no time to notice an accidental deletion. */
    public static final Duration SHORTEST_RETENTION = Duration.ofHours(1);
    public static final Duration LONGEST_RETENTION = Duration.ofDays(3_650);

    /** The default low watermark of both engines: above it, a node gets no further shards. */
    public static final double DISK_SHORT = 0.85;

    /** An operator is warned before the low watermark or the shard limit stops the next new index. */
    private static final double DISK_WARNING = 0.75;
    private static final double SHARDS_WARNING = 0.8;

    private Expiry() {}

    /**
     * Returns the link to store when its index was deleted. An alias that has since moved on through several indices,
     * such as one for the current day, names no successor.
     */
    public static Link atDeletion(Link link, Registry registry) {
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

    /** Whether only a retention can end it: the source has deleted its index, and nothing has taken its place. */
    public static boolean needsRetention(RetiredCopy copy, IndexRules rules) {
        var deleted = copy.deleted();
        var source = rules.source();
        return deleted != null && copy.mayExpire() && !copy.awaitsSuccessor()
                && deleted.sourceCluster().equals(source.clusterUuid())
                && source.indices().values().stream().flatMap(IndexMetadata::names).noneMatch(copy.name()::equals)
                && findSuccessors(copy, rules.target(), rules.registry()).isEmpty();
    }

    /** Both arguments are shares, where 1 is full. */
    public static boolean isRunningOut(double diskUsed, double shardsUsed) {
        return diskUsed >= DISK_WARNING || shardsUsed >= SHARDS_WARNING;
    }

    /**
     * The copies that have taken over its name, or one of its aliases. Both sides of a rebuild have such a name alone.
     */
    public static Set<String> findSuccessors(RetiredCopy copy, Catalog target, Registry registry) {
        var deleted = copy.deleted();
        if (deleted == null || !copy.mayExpire()) {
            return Set.of();
        }
        var aliases = target.aliases();
        return Stream.concat(Stream.of(copy.name()), deleted.soleAliases().stream())
                .map(name -> aliases.getOrDefault(name, Set.of(name)))
                .filter(indices -> indices.size() == 1)
                .flatMap(Set::stream)
                .filter(name -> Optional.ofNullable(registry.links().get(name))
                        .filter(link -> link.sourceCreatedAt().isAfter(deleted.sourceCreatedAt())
                                && target.find(name, link.targetUuid()) != null)
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** An application that writes to a deleted index creates an almost empty one. That is no rebuild. */
    public static boolean isComplete(long successorDocuments, long retiredDocuments) {
        return 2 * successorDocuments >= retiredDocuments;
    }

    /** @param diskUsed the share of the fullest node of the target */
    public static boolean isDue(RetiredCopy copy, Instant now, double diskUsed) {
        return diskUsed > DISK_SHORT || isOlder(copy, AFTER, now);
    }

    public static boolean isOlder(RetiredCopy copy, Duration retention, Instant now) {
        return !now.isBefore(copy.at().plus(retention));
    }
}
