package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Turns the sequence numbers of one shard into times, without a time field in its documents. Thread-safe. */
public final class Freshness {

    private static final int MOST_KEPT = 1_000;

    /** By the highest sequence number of the source, the last time at which it had no higher one. */
    private final TreeMap<Long, Instant> seen = new TreeMap<>();
    private @Nullable Instant reached;

    /** @param at a time before the request that has returned the number */
    public synchronized void observe(long maxSeqNo, Instant at) {
        if (seen.size() >= MOST_KEPT && !seen.containsKey(maxSeqNo)) {
            seen.pollLastEntry();
        }
        seen.merge(maxSeqNo, at, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /**
     * Returns the last time at which the source had nothing above this number. It is empty until the target has caught
     * up once. If the number falls, as after an audit, the time stays where it was.
     */
    public synchronized Optional<Instant> completeAsOf(long appliedUpTo) {
        var entry = seen.floorEntry(appliedUpTo);
        if (entry != null) {
            seen.headMap(entry.getKey()).clear();
            reached = entry.getValue();
        }
        return Optional.ofNullable(reached);
    }

    /** Call it when the target has lost what it had, as in a rewind. */
    public synchronized void forgetReached() {
        reached = null;
    }
}
