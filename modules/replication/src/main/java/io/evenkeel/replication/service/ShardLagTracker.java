package io.evenkeel.replication.service;

import io.evenkeel.core.facts.ReplicatedData.Activity;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.replication.rules.LagTracker;
import io.evenkeel.replication.rules.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lag of one shard for the report. Unlike the lag that the replicator reports, it keeps running while an
 * index is stopped. It also collects the {@link Activity} of the source shard, which is the evidence that can excuse a
 * lag. No I/O. Not thread-safe.
 */
final class ShardLagTracker {

    private static final int PAUSES_KEPT = 10;

    private final LagTracker writes = new LagTracker();
    private final LagTracker deletes = new LagTracker();
    /**
     * The lag of this shard; empty until the shard has caught up. A writer that takes over may start with several lags,
     * because the report of the previous writer does not say which one belongs to this shard.
     */
    private List<Lag> lags;
    private @Nullable Instant pausedAt;
    private @Nullable Long maxSeqNo;
    private @Nullable Instant lastWriteAt;

    /** @param known the lags that apply until the shard has caught up with a poll */
    ShardLagTracker(List<Lag> known) {
        lags = known;
    }

    /** Returns the lags, with only the activity that matters for them. */
    List<Lag> lags() {
        return lags.stream().map(this::withRelevantActivity).toList();
    }

    private Lag withRelevantActivity(Lag lag) {
        var activity = lag.activity();
        var oldest = Collections.min(List.of(lag.writesAsOf(), lag.deletesAsOf()));
        var lastWrite = lastWriteAt == null ? activity.lastWriteAt() : lastWriteAt;
        var failedReads = activity.failedReads();
        return lag.with(0, new Activity(lastWrite != null && lastWrite.isAfter(oldest) ? lastWrite : null,
                activity.pauses(), failedReads != null && failedReads.to().isAfter(oldest) ? failedReads : null));
    }

    /**
     * Records that the source had no higher sequence number at this time.
     *
     * @param isKnown whether the previous writer has already seen this number. It matters only for the first poll
     */
    void observe(long seqNo, Instant at, boolean isKnown) {
        if (maxSeqNo == null ? !isKnown : maxSeqNo != seqNo) {
            lastWriteAt = at;
        }
        maxSeqNo = seqNo;
        writes.observe(seqNo, at);
        deletes.observe(seqNo, at);
    }

    /** Records the stored position of the copy. A position that has gone back takes the time that it proved with it. */
    void reach(String entry, Position position) {
        if (position.needsRewind() || writes.hasGoneBack(position.source().writtenUpTo())) {
            forget();
        } else {
            reach(entry, position.source().writtenUpTo(), position.source().deletedUpTo());
        }
    }

    /** Records that the copy has the writes and the deletes up to these sequence numbers. */
    void reach(String entry, long writtenUpTo, long deletedUpTo) {
        var writesAsOf = writes.completeAsOf(writtenUpTo).orElse(null);
        if (writesAsOf == null) {
            return;
        }
        // If the deletes have not caught up yet, use the earlier lag, or else the time of the writes. A new copy can
        // miss only the deletes that happened during its initial sync.
        var deletesAsOf = deletes.completeAsOf(deletedUpTo).orElse(null);
        if (deletesAsOf == null) {
            deletesAsOf = lags.stream().map(Lag::deletesAsOf).min(Comparator.naturalOrder()).orElse(writesAsOf);
        }
        var oldest = Collections.min(List.of(writesAsOf, deletesAsOf));
        var before = lags.size() == 1 ? lags().getFirst().activity() : Activity.NONE;
        var pauses = before.pauses().stream().filter(pause -> pause.to().isAfter(oldest)).toList();
        lags = List.of(new Lag(entry, null, true, writesAsOf, deletesAsOf, 0,
                new Activity(before.lastWriteAt(), pauses, before.failedReads())));
    }

    /** Records that the source served this poll of the shard, but fails replication's reads of it. */
    void noteFailedReads(Instant at) {
        var starts = new ArrayList<Instant>();
        for (var lag : lags) {
            var failedReads = lag.activity().failedReads();
            if (failedReads != null) {
                starts.add(failedReads.from());
            }
        }
        var from = starts.isEmpty() ? at : Collections.min(starts);
        lags = lags.stream()
                .map(lag -> lag.with(0,
                        new Activity(lag.activity().lastWriteAt(), lag.activity().pauses(), new Gaps.Gap(from, at))))
                .toList();
    }

    /**
     * Records the time since the previous poll as a pause in writes, if the shard accepted no writes at both polls and
     * the polls were close together.
     *
     * @param isPaused whether the source reported at this poll that the shard accepts no writes
     */
    void notePause(boolean isPaused, Instant at) {
        var from = pausedAt;
        if (isPaused && from != null && at.isAfter(from) && !at.isAfter(from.plus(SourceView.LONGEST_BETWEEN_POLLS))) {
            lags = lags.stream().map(lag -> withPause(lag, from, at)).toList();
        }
        pausedAt = isPaused ? at : null;
    }

    private static Lag withPause(Lag lag, Instant from, Instant to) {
        if (!lag.writesAsOf().isBefore(to) && !lag.deletesAsOf().isBefore(to)) {
            return lag;
        }
        var activity = lag.activity();
        var pauses = new ArrayList<>(activity.pauses());
        boolean continues = !pauses.isEmpty() && pauses.getLast().to().equals(from);
        pauses.add(new Gaps.Gap(continues ? pauses.removeLast().from() : from, to));
        if (pauses.size() > PAUSES_KEPT) {
            pauses.remove(Collections.min(pauses.subList(0, PAUSES_KEPT),
                    Comparator.comparing(pause -> Duration.between(pause.from(), pause.to()))));
        }
        return lag.with(0, new Activity(activity.lastWriteAt(), pauses, activity.failedReads()));
    }

    /** Forgets the lag, because the copy is no longer known to be complete as of any time, as during a rewind. */
    void forget() {
        writes.forgetReached();
        deletes.forgetReached();
        lags = List.of();
    }
}
