package io.evenkeel.replication.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when the target may delete the copy of an index that the source has deleted. */
public final class Expiry {

    public static final Duration AFTER = Duration.ofHours(24);

    /** The default low watermark of both engines: above it, a node gets no further shards. */
    public static final double DISK_SHORT = 0.85;

    private Expiry() {}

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
        return diskUsed > DISK_SHORT || !now.isBefore(copy.at().plus(AFTER));
    }
}
