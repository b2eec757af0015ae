package io.evenkeel.replication.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether unexplained sequence numbers in a target shard are foreign writes.
 *
 * <p>
 * A target shard can have sequence numbers above {@code ownUpTo} for harmless reasons: replication crashed before it
 * recorded its last bulk request, a stalled process sent a batch late, or a replica was promoted. The audit passes only
 * if both of these hold:
 * <ul>
 * <li>Each document above {@code ownUpTo} matches the id and the digest of a {@link Claim}. This rules out foreign
 * creates and updates.
 * <li>Each document that has disappeared from the range up to {@code ownUpTo} was replaced or deleted by a claimed
 * write. This rules out foreign deletes.
 * </ul>
 *
 * <p>
 * Not reusable. All input must come from the same point in time of the shard.
 */
public final class ForeignWriteAudit {

    private final Position.Target before;
    private final Map<String, List<Claim>> claims;
    private final Set<String> written = new HashSet<>();

    public ForeignWriteAudit(Position.Target before) {
        this.before = before;
        claims = before.claims().stream().collect(Collectors.groupingBy(Claim::id));
    }

    /**
     * Checks one document against the claims, and returns whether a claim explains it. Call this for each document
     * above {@code ownUpTo}.
     */
    public boolean accept(String id, long digest) {
        boolean isClaimed =
                claims.getOrDefault(id, List.of()).stream().anyMatch(claim -> Objects.equals(claim.digest(), digest));
        if (isClaimed) {
            written.add(id);
        }
        return isClaimed;
    }

    public boolean hasSeen(String id) {
        return written.contains(id);
    }

    /** Returns the ids of the documents that a claim would replace or delete. */
    public List<String> replacedIds() {
        return before.claims().stream().filter(claim -> claim.replaces() != null).map(Claim::id).distinct().toList();
    }

    /**
     * Returns the updated state of the target shard, in which all writes up to {@code end} count as replication's own.
     * Returns empty if another program has deleted a document.
     *
     * @param unchanged the number of documents that now have a sequence number up to {@code ownUpTo}
     * @param seqNos the current sequence numbers of those {@link #replacedIds} that exist
     * @param end the highest sequence number of the shard
     */
    public Optional<Position.Target> conclude(long unchanged, Map<String, Long> seqNos, long end) {
        if (countLost(unchanged, seqNos) > 0) {
            return Optional.empty();
        }
        return Optional.of(new Position.Target(before.history(), end, unchanged + written.size(),
                before.claims().without(claim -> isOutdated(claim, seqNos))));
    }

    /**
     * Returns how many replicated documents another program has deleted or overwritten. For this count, it is enough to
     * {@link #accept} only the {@link #replacedIds} first. The parameters are the same as for {@link #conclude}.
     */
    public long countLost(long unchanged, Map<String, Long> seqNos) {
        long explained = before.claims()
                .stream()
                .filter(claim -> claim.replaces() != null && isOutdated(claim, seqNos))
                .filter(claim -> claim.digest() == null || written.contains(claim.id()))
                .map(Claim::id)
                .distinct()
                .count();
        return Math.max(0, before.documents() - unchanged - explained);
    }

    private static boolean isOutdated(Claim claim, Map<String, Long> seqNos) {
        return !Objects.equals(seqNos.get(claim.id()), claim.replaces());
    }
}
