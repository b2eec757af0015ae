package io.evenkeel.core.data;

import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.core.time.Gaps.Gap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The evidence of one vantage point on when a cluster accepted no writes to the direct indices of a service.
 *
 * @param at when the newest reading began
 * @param polled null until a reading has had the sequence numbers
 */
public record KnownWrites(Instant at, Blocks blocks, @Nullable Polled polled) {

    private static final int BLOCKS_KEPT = 30;

    /**
     * The most recent periods in which the cluster had no master and blocked all writes.
     *
     * @param since the start of the current period; null if there is none
     */
    public record Blocks(List<Gap> ended, @Nullable Instant since) {

        /**
         * Applies a reading. The block is a setting that cannot change without a master, so it has applied from the
         * loss of the master until the next election.
         *
         * @param between from the previous reading until this one
         */
        private Blocks after(boolean isBlocked, Gap between) {
            if (isBlocked) {
                return since == null ? new Blocks(ended, between.from()) : this;
            }
            var all = upTo(between.to());
            return new Blocks(List.copyOf(all.subList(Math.max(0, all.size() - BLOCKS_KEPT), all.size())), null);
        }

        private List<Gap> upTo(Instant now) {
            var all = new ArrayList<>(ended);
            if (since != null) {
                all.add(new Gap(since, now));
            }
            return all;
        }
    }

    /**
     * The newest sequence numbers.
     *
     * @param unchanged the period between the first and the last reading with these numbers
     * @param wroteWhileFailedAt the last time that they grew between two readings of a FAILED or OVERLOADED cluster. An
     *     overload counts, because a failure can be dated back into it
     */
    public record Polled(WriteActivity.SeqNos seqNos, Gap unchanged, @Nullable Instant wroteWhileFailedAt) {}

    static KnownWrites none(Instant at) {
        return new KnownWrites(at, new Blocks(List.of(), null), null);
    }

    /**
     * Applies a reading.
     *
     * @param read from when the agent began to read until its record arrived
     * @param failedSince since when the cluster has been FAILED or OVERLOADED; null if it is not
     */
    KnownWrites after(WriteActivity activity, Gap read, @Nullable Instant failedSince) {
        var seqNos = activity.seqNos();
        return new KnownWrites(read.from(), blocks.after(activity.isBlocked(), new Gap(at, read.from())),
                seqNos == null ? polled : polledAfter(seqNos, read, failedSince));
    }

    private Polled polledAfter(WriteActivity.SeqNos seqNos, Gap read, @Nullable Instant failedSince) {
        if (polled != null && polled.seqNos().equals(seqNos)) {
            return new Polled(seqNos, new Gap(polled.unchanged().from(), read.from()), wroteWhileFailedAt());
        }
        // A shard that returns after a restart changes the numbers too, but that is no write.
        boolean wroteWhileFailed = polled != null && polled.seqNos().shards().equals(seqNos.shards())
                && failedSince != null && polled.unchanged().to().isAfter(failedSince);
        // A change ends the earlier quiet period. Otherwise one write per minute would hide hours of missing writes.
        return new Polled(seqNos, new Gap(read.to(), read.from()), wroteWhileFailed ? read.to() : wroteWhileFailedAt());
    }

    @Nullable
    Instant wroteWhileFailedAt() {
        return polled == null ? null : polled.wroteWhileFailedAt();
    }

    /** Returns when the newest sequence numbers were first seen, or null if none were read. */
    @Nullable
    Instant changedAt() {
        return polled == null ? null : polled.unchanged().from();
    }

    /** Returns the periods in which the cluster accepted no writes, provided that it had no master. */
    Gaps quiet(Instant now) {
        return new Gaps(blocks.upTo(now)).plus(polled == null ? List.of() : List.of(polled.unchanged()));
    }
}
