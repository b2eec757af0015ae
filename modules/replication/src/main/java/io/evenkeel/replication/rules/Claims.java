package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The writes that may reach a shard of the target without being foreign. A frozen process can send its claimed writes
 * late, so they stay here for a time, also after another process has taken over.
 *
 * @param batches the oldest first
 */
public record Claims(List<Batch> batches) {

    public static final Claims NONE = new Claims(List.of());

    /** A write that arrives later than this counts as foreign. */
    static final Duration KEPT_FOR = Duration.ofMinutes(15);

    /** Of the claims that repeated failures leave behind. They are a part of each write of the position. */
    private static final int MOST_KEPT = 25_000;

    public Claims {
        requireNonNull(batches);
    }

    public record Batch(Instant at, List<Claim> claims) {

        public Batch {
            requireNonNull(at);
            requireNonNull(claims);
        }
    }

    public Stream<Claim> stream() {
        return batches.stream().flatMap(batch -> batch.claims().stream());
    }

    public Claims plus(List<Claim> claims, Instant now) {
        var known = stream().collect(Collectors.toSet());
        var added = new Batch(now, claims.stream().filter(claim -> !known.contains(claim)).toList());
        return added.claims().isEmpty() ? this : new Claims(Stream.concat(batches.stream(), Stream.of(added)).toList());
    }

    /** Without those that can no longer be applied, because their documents have new sequence numbers. */
    public Claims without(Predicate<Claim> isOutdated) {
        return new Claims(batches.stream()
                .map(batch -> new Batch(batch.at(),
                        batch.claims()
                                .stream()
                                .filter(claim -> claim.replaces() == null || !isOutdated.test(claim))
                                .toList()))
                .filter(batch -> !batch.claims().isEmpty())
                .toList());
    }

    /** Only for a moment at which each write in the target is explained. */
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
