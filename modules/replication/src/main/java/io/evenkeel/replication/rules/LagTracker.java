package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts the sequence numbers of one shard into timestamps, so that the lag is known without a time field in the
 * documents.
 *
 * <p>
 * Each poll records that the source had nothing above a certain sequence number at a certain time. Once the target has
 * applied everything up to that number, it is complete as of that time. The result is conservative: the target can be
 * more current than reported, but not less. Thread-safe.
 */
public final class LagTracker {

    private static final int MOST_KEPT = 1_000;

    /**
     * Maps each maximum sequence number that a poll has seen in the source to the last time at which it was still the
     * maximum.
     */
    private final TreeMap<Long, Instant> seen = new TreeMap<>();
    private @Nullable Instant reached;
    private long reachedSeqNo = Long.MIN_VALUE;

    /**
     * Records the highest sequence number of the source.
     *
     * @param at a time before the request that returned the number was sent
     */
    public synchronized void observe(long maxSeqNo, Instant at) {
        if (seen.size() >= MOST_KEPT && !seen.containsKey(maxSeqNo)) {
            seen.pollLastEntry();
        }
        seen.merge(maxSeqNo, at, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /**
     * Returns the last time at which the source had nothing above this sequence number, or empty until the target has
     * caught up once. If the number decreases, as it does after an audit, the previous time is kept.
     */
    public synchronized Optional<Instant> completeAsOf(long appliedUpTo) {
        var entry = seen.floorEntry(appliedUpTo);
        if (entry != null) {
            seen.headMap(entry.getKey()).clear();
            reached = entry.getValue();
            reachedSeqNo = entry.getKey();
        }
        return Optional.ofNullable(reached);
    }

    /**
     * Forgets the time as of which the target was complete. Call this when the target has lost or is undoing writes, as
     * in a rewind.
     */
    public synchronized void forgetReached() {
        reached = null;
        reachedSeqNo = Long.MIN_VALUE;
    }

    /**
     * Returns whether the target is now below the sequence number that proved its time, as after the restore of a disk.
     * That time is then no longer true.
     */
    public synchronized boolean hasGoneBack(long appliedUpTo) {
        return appliedUpTo < reachedSeqNo;
    }
}
