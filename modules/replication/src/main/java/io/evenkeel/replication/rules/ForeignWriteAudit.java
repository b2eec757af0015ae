package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.index.DocumentId;
import java.util.HashMap;
import java.util.LinkedHashSet;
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
 * A versioned write can overwrite a foreign one without a trace. After such a write, the claims must therefore also
 * {@linkplain #explainsAll explain each sequence number}.
 *
 * <p>
 * Not reusable. All input must come from the same point in time of the shard.
 */
public final class ForeignWriteAudit {

    private final Position.Target before;
    private final Map<String, List<Claim>> claims;
    /** The sequence numbers of the accepted documents. */
    private final Map<String, Long> written = new HashMap<>();

    public ForeignWriteAudit(Position.Target before) {
        this.before = before;
        claims = before.claims().stream().collect(Collectors.groupingBy(Claim::id));
    }

    /**
     * Checks one document against the claims, and returns whether a claim explains it. Call this for each document
     * above {@code ownUpTo}.
     */
    public boolean accept(String id, long seqNo, long digest) {
        boolean isClaimed =
                claims.getOrDefault(id, List.of()).stream().anyMatch(claim -> Objects.equals(claim.digest(), digest));
        if (isClaimed) {
            written.put(id, seqNo);
        }
        return isClaimed;
    }

    public boolean hasSeen(String id) {
        return written.containsKey(id);
    }

    /** Returns whether the document is still the one that was written with this sequence number. */
    public boolean hasSeen(String id, long seqNo) {
        return Objects.equals(written.get(id), seqNo);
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
                before.claims().after(claim -> hasChanged(claim, seqNos), written)));
    }

    /** Returns the documents that a versioned write may have changed. The parameter is that of {@link #conclude}. */
    public List<DocumentId> findUnverified(Map<String, Long> seqNos) {
        var ids = new LinkedHashSet<DocumentId>();
        for (var claim : before.claims().stream().toList()) {
            if (claim.versioned() != null && hasChanged(claim, seqNos)) {
                ids.add(new DocumentId(claim.id(), claim.versioned().routing()));
            }
        }
        return List.copyOf(ids);
    }

    /**
     * Returns false if a versioned write was applied, and the shard has used more sequence numbers than the claims
     * allow. After a replica promotion that cannot be known, because the new primary fills gaps and repeats writes.
     *
     * @param failed the documents whose writes may have used a sequence number although they have failed
     * @param term the primary term of the shard
     */
    public boolean explainsAll(Map<String, Long> seqNos, long end, Set<String> failed, long term) {
        long possible = 0;
        boolean isVersioned = false;
        for (var claim : before.claims().stream().toList()) {
            boolean hasChanged =
                    requireNonNull(claims.get(claim.id())).stream().anyMatch(each -> hasChanged(each, seqNos));
            if (hasChanged || failed.contains(claim.id())) {
                possible++;
            }
            if (hasChanged && claim.versioned() != null) {
                isVersioned = true;
                if (claim.versioned().term() != term) {
                    return true;
                }
            }
        }
        return !isVersioned || end - before.ownUpTo() <= possible;
    }

    /**
     * Returns how many replicated documents another program has deleted or overwritten. For this count, it is enough to
     * {@link #accept} only the {@link #replacedIds} first. The parameters are the same as for {@link #conclude}.
     */
    public long countLost(long unchanged, Map<String, Long> seqNos) {
        long explained = before.claims()
                .stream()
                .filter(claim -> claim.replaces() != null && hasChanged(claim, seqNos))
                .filter(claim -> claim.digest() == null || hasSeen(claim.id()))
                .map(Claim::id)
                .distinct()
                .count();
        return Math.max(0, before.documents() - unchanged - explained);
    }

    private boolean hasChanged(Claim claim, Map<String, Long> seqNos) {
        return hasSeen(claim.id()) || (claim.replaces() != null && !claim.replaces().equals(seqNos.get(claim.id())));
    }
}
