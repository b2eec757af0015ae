package io.evenkeel.replication.service;

import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.replication.rules.LagTracker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lag of one shard for failover decisions. Unlike the lag that the replicator reports, it keeps running
 * while an index is stopped. It also records <em>pauses</em>: periods in which the source shard accepted no writes,
 * because it was closed or unassigned. No I/O. Not thread-safe.
 */
final class ShardLagTracker {
    /**
     * The longest time between two polls that still counts as one pause of the source shard. If the polls are further
     * apart, the shard may have accepted writes between them.
     */
    private static final Duration LONGEST_BETWEEN_POLLS = Duration.ofSeconds(15);
    private static final int PAUSES_KEPT = 10;

    private final String entry;
    private final LagTracker writes = new LagTracker();
    private final LagTracker deletes = new LagTracker();
    /**
     * The lag of this shard; empty until the shard has caught up. A writer that takes over may start with several lags,
     * because the report of the previous writer does not say which one belongs to this shard.
     */
    private List<Lag> lags;
    private @Nullable Instant pausedAt;

    /** @param known the lags that apply until the shard has caught up with a poll */
    ShardLagTracker(String entry, List<Lag> known) {
        this.entry = entry;
        lags = known;
    }

    List<Lag> lags() {
        return lags;
    }

    /** Records that the source had no higher sequence number at this time. */
    void observe(long maxSeqNo, Instant at) {
        writes.observe(maxSeqNo, at);
        deletes.observe(maxSeqNo, at);
    }

    /** Records that the copy has the writes and the deletes up to these sequence numbers. */
    void reach(long writtenUpTo, long deletedUpTo) {
        writes.completeAsOf(writtenUpTo).ifPresent(writesAsOf -> {
            // If the deletes have not caught up yet, use the earlier lag, or else the time of the writes. A new copy
            // can miss only the deletes that happened during its initial sync.
            var deletesAsOf = deletes.completeAsOf(deletedUpTo)
                    .or(() -> lags.stream().map(Lag::deletesAsOf).min(Comparator.naturalOrder()))
                    .orElse(writesAsOf);
            var oldest = Collections.min(List.of(writesAsOf, deletesAsOf));
            var pauses =
                    lags.stream().flatMap(lag -> lag.pauses().stream()).filter(pause -> pause.to().isAfter(oldest));
            lags = List.of(new Lag(entry, writesAsOf, deletesAsOf, lags.size() == 1 ? pauses.toList() : List.of()));
        });
    }

    /**
     * Records the time since the previous poll as a pause in writes, if the shard accepted no writes at both polls and
     * the polls were close together.
     *
     * @param isPaused whether the source reported at this poll that the shard accepts no writes
     */
    void notePause(boolean isPaused, Instant at) {
        var from = pausedAt;
        if (isPaused && from != null && at.isAfter(from) && !at.isAfter(from.plus(LONGEST_BETWEEN_POLLS))) {
            lags = lags.stream().map(lag -> withPause(lag, from, at)).toList();
        }
        pausedAt = isPaused ? at : null;
    }

    private static Lag withPause(Lag lag, Instant from, Instant to) {
        if (!lag.writesAsOf().isBefore(to) && !lag.deletesAsOf().isBefore(to)) {
            return lag;
        }
        var pauses = new ArrayList<>(lag.pauses());
        boolean continues = !pauses.isEmpty() && pauses.getLast().to().equals(from);
        pauses.add(new Gaps.Gap(continues ? pauses.removeLast().from() : from, to));
        if (pauses.size() > PAUSES_KEPT) {
            pauses.remove(Collections.min(pauses.subList(0, PAUSES_KEPT),
                    Comparator.comparing(pause -> Duration.between(pause.from(), pause.to()))));
        }
        return new Lag(lag.entry(), lag.writesAsOf(), lag.deletesAsOf(), pauses);
    }

    /** Forgets the lag, because the copy is no longer known to be complete as of any time, as during a rewind. */
    void forget() {
        writes.forgetReached();
        deletes.forgetReached();
        lags = List.of();
    }
}
