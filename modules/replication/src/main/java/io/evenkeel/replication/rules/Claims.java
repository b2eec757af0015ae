package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The writes that may appear in a target shard without counting as foreign. A stalled process can send its claimed
 * writes late, so claims are kept for a while, even after another process has taken over. Immutable.
 *
 * @param batches oldest first
 */
public record Claims(List<Batch> batches) {

    public static final Claims NONE = new Claims(List.of());

    /** How long a claim is kept. A write that arrives after its claim was dropped counts as foreign. */
    static final Duration KEPT_FOR = Duration.ofMinutes(15);

    /**
     * The maximum number of claims to keep. Repeated failures leave claims behind, and every write of the position
     * includes them all.
     */
    private static final int MOST_KEPT = 25_000;

    public Claims {
        requireNonNull(batches);
    }

    /** The claims of one bulk request, and when they were made. */
    public record Batch(Instant at, List<Claim> claims) {

        public Batch {
            requireNonNull(at);
            requireNonNull(claims);
        }
    }

    public Stream<Claim> stream() {
        return batches.stream().flatMap(batch -> batch.claims().stream());
    }

    /** Leaves out a known claim, unless the target could apply both writes. */
    public Claims plus(List<Claim> claims, Instant now) {
        var known = stream().filter(claim -> !claim.isRepeatable()).collect(Collectors.toSet());
        var added = new Batch(now, claims.stream().filter(claim -> !known.contains(claim)).toList());
        if (added.claims().isEmpty()) {
            return this;
        }
        var all = new ArrayList<>(batches);
        all.add(added);
        return new Claims(List.copyOf(all));
    }

    /**
     * Drops the claims that can no longer be applied because their documents have new sequence numbers. A claim to
     * create a document is kept, because it can succeed again once that document is deleted. So is a versioned claim,
     * which then refers to the new state of its document.
     *
     * @param seqNos the new sequence numbers of the changed documents, without those that are deleted
     */
    public Claims after(Predicate<Claim> hasChanged, Map<String, Long> seqNos) {
        var kept = new ArrayList<Batch>();
        for (var batch : batches) {
            var open = new ArrayList<Claim>();
            for (var claim : batch.claims()) {
                if (claim.versioned() != null && hasChanged.test(claim)) {
                    open.add(new Claim(claim.id(), seqNos.get(claim.id()), claim.digest(), claim.versioned()));
                } else if (claim.replaces() == null || !hasChanged.test(claim)) {
                    open.add(claim);
                }
            }
            if (!open.isEmpty()) {
                kept.add(new Batch(batch.at(), List.copyOf(open)));
            }
        }
        return new Claims(List.copyOf(kept));
    }

    /**
     * Drops the claims that are too old or exceed the limit. Call this only when every write in the target is accounted
     * for, because an audit could otherwise still need them.
     */
    public Claims withoutExpired(Instant now) {
        var kept = new ArrayList<Batch>();
        int size = 0;
        for (var batch : batches.reversed()) {
            size += batch.claims().size();
            if (size <= MOST_KEPT && batch.at().plus(KEPT_FOR).isAfter(now)) {
                kept.addFirst(batch);
            }
        }
        return new Claims(List.copyOf(kept));
    }
}
