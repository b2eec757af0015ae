package io.evenkeel.replication.service;

import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.replication.rules.Freshness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lag of one shard for a failover. Unlike the lag of the replicator, it keeps running for an index that is
 * stopped, and it records when the shard took no writes. No I/O. For one thread.
 */
final class ShardClock {
    /** Between two polls that are further apart, the shard may have taken writes. */
    private static final Duration LONGEST_BETWEEN_POLLS = Duration.ofSeconds(15);
    private static final int PAUSES_KEPT = 10;

    private final String entry;
    private final Freshness writes = new Freshness();
    private final Freshness deletes = new Freshness();
    /**
     * Empty until the shard has caught up. A new writer has several, because it cannot tell which one is this shard's.
     */
    private List<Lag> lags;
    private @Nullable Instant pausedAt;

    /** @param known holds until the shard has caught up with a poll */
    ShardClock(String entry, List<Lag> known) {
        this.entry = entry;
        lags = known;
    }

    List<Lag> lags() {
        return lags;
    }

    /** The source had no higher sequence number at this time. */
    void observe(long maxSeqNo, Instant at) {
        writes.observe(maxSeqNo, at);
        deletes.observe(maxSeqNo, at);
    }

    /** The copy has the writes and the deletes up to these sequence numbers. */
    void reach(long writtenUpTo, long deletedUpTo) {
        writes.completeAsOf(writtenUpTo).ifPresent(writesAsOf -> {
            // A new copy can only have documents that were deleted during its initial sync.
            var deletesAsOf = deletes.completeAsOf(deletedUpTo)
                    .or(() -> lags.stream().map(Lag::deletesAsOf).min(Comparator.naturalOrder()))
                    .orElse(writesAsOf);
            var oldest = Collections.min(List.of(writesAsOf, deletesAsOf));
            var pauses =
                    lags.stream().flatMap(lag -> lag.pauses().stream()).filter(pause -> pause.to().isAfter(oldest));
            lags = List.of(new Lag(entry, writesAsOf, deletesAsOf, lags.size() == 1 ? pauses.toList() : List.of()));
        });
    }

    /** @param isPaused whether the source has reported at this poll that the shard takes no writes */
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

    /** The copy no longer has what it had, as during a rewind. */
    void forget() {
        writes.forgetReached();
        deletes.forgetReached();
        lags = List.of();
    }
}
