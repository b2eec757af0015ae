package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Turns the sequence numbers of one shard into a time, without a time field in its documents. Thread-safe. */
public final class Freshness {

    private static final int MOST_KEPT = 1_000;

    /** By the highest sequence number of the source, the last time at which it had no higher one. */
    private final TreeMap<Long, Instant> seen = new TreeMap<>();

    /** @param at a time before the request that has returned the number */
    public synchronized void observe(long maxSeqNo, Instant at) {
        if (seen.size() >= MOST_KEPT && !seen.containsKey(maxSeqNo)) {
            seen.pollLastEntry();
        }
        seen.merge(maxSeqNo, at, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /** The target has every write that the source had at this time. Empty until it has caught up once. */
    public synchronized Optional<Instant> completeAsOf(long appliedUpTo) {
        var reached = Optional.ofNullable(seen.floorEntry(appliedUpTo));
        reached.ifPresent(entry -> seen.headMap(entry.getKey()).clear());
        return reached.map(Map.Entry::getValue);
    }
}
