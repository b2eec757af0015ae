package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.index.DocumentId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Position} that exists only if replication keeps the versions of the source. It lists the
 * documents that may need another write although copying has passed them. Immutable.
 *
 * @param checkedUpTo the documents up to this sequence number of the source have their versions; null if all have
 * @param dueAt all documents that may need another write have at most this sequence number in the source, or are copied
 *     anyway. They are written once {@code copiedUpTo} has reached it
 * @param unverified the documents that a late versioned write may have changed, or whose versions are being lowered
 * @param isTargetAhead whether the target may have true versions that the source lacks, because the source is a former
 *     copy that has not received them. The source gets them after the next reversal
 */
public record KeptVersions(@Nullable Long checkedUpTo, long dueAt, List<DocumentId> unverified, boolean isTargetAhead) {

    public KeptVersions {
        requireNonNull(unverified);
    }

    /** Returns the state of a shard that has been copied without its versions up to this sequence number. */
    public static KeptVersions startingAfter(long highestCopied) {
        return startingAfter(highestCopied, false);
    }

    private static KeptVersions startingAfter(long highestCopied, boolean isTargetAhead) {
        return new KeptVersions(highestCopied < 0 ? null : Long.valueOf(-1), highestCopied, List.of(), isTargetAhead);
    }

    /**
     * Returns the state for the opposite direction.
     *
     * @param highestCopied the sequence number of the new source up to which the new target has its documents
     */
    KeptVersions reversed(long highestCopied) {
        return startingAfter(isTargetAhead ? highestCopied : -1, checkedUpTo != null);
    }

    /** @param keepsHigher whether a document has kept a higher version than in the source */
    public KeptVersions checked(long seqNo, boolean keepsHigher) {
        return new KeptVersions(seqNo < dueAt ? Long.valueOf(seqNo) : null, dueAt, unverified,
                isTargetAhead || keepsHigher);
    }

    KeptVersions withUnverified(List<DocumentId> ids, long highestCopied) {
        if (ids.isEmpty()) {
            return this;
        }
        return new KeptVersions(checkedUpTo, Math.max(dueAt, highestCopied),
                Stream.concat(unverified.stream(), ids.stream()).distinct().toList(), isTargetAhead);
    }

    KeptVersions verified(Collection<String> ids) {
        var done = Set.copyOf(ids);
        return new KeptVersions(checkedUpTo, dueAt, unverified.stream().filter(id -> !done.contains(id.id())).toList(),
                isTargetAhead);
    }
}
