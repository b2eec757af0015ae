package io.evenkeel.replication.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether the unexplained sequence numbers of a target shard are foreign writes. They can also come from our
 * own last request before a crash, or from a promotion. For one use, with one point in time of the shard.
 */
public final class Audit {

    private final Position.Target before;
    private final Map<String, List<Claim>> claims;
    private final Set<String> written = new HashSet<>();

    public Audit(Position.Target before) {
        this.before = before;
        claims = before.claims().stream().collect(Collectors.groupingBy(Claim::id));
    }

    /** Call it for each document above {@code ownUpTo}. Returns whether a claim explains it. */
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

    /** The documents that a claim would replace or delete. */
    public List<String> replacedIds() {
        return before.claims().stream().filter(claim -> claim.replaces() != null).map(Claim::id).distinct().toList();
    }

    /**
     * Empty if another program has deleted a document.
     *
     * @param unchanged the number of documents up to {@code ownUpTo}
     * @param seqNos of those {@link #replacedIds} that exist
     * @param end the highest sequence number of the shard
     */
    public Optional<Position.Target> conclude(long unchanged, Map<String, Long> seqNos, long end) {
        return countLost(unchanged, seqNos) > 0
                ? Optional.empty()
                : Optional.of(new Position.Target(before.history(), end, unchanged + written.size(),
                        before.claims().without(claim -> isOutdated(claim, seqNos))));
    }

    /**
     * How many of our documents another program has deleted or overwritten. It is enough to {@link #accept} the
     * {@link #replacedIds} before. The parameters are those of {@link #conclude}.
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
