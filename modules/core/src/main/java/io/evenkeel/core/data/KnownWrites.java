package io.evenkeel.core.data;

import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import java.util.stream.Stream;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.time.Gaps.Gap;

/**
 * The evidence of one vantage point on when a cluster accepted no writes to the direct indices of a service.
 *
 * @param at when the newest reading began
 * @param seqNos null until a reading has had the sequence numbers
 */
public record KnownWrites(Instant at, Blocks blocks, @Nullable SeqNos seqNos) {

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
            return Stream.concat(ended.stream(), Stream.ofNullable(since).map(from -> new Gap(from, now))).toList();
        }
    }

    /**
     * The newest sequence numbers.
     *
     * @param digest see {@link WriteActivity#seqNos}
     * @param unchanged the period between the first and the last reading with this digest
     * @param wroteWhileFailedAt the last time that the digest changed between two readings of a FAILED cluster
     */
    public record SeqNos(String digest, Gap unchanged, @Nullable Instant wroteWhileFailedAt) {}

    static KnownWrites none(Instant at) {
        return new KnownWrites(at, new Blocks(List.of(), null), null);
    }

    /**
     * Applies a reading.
     *
     * @param read from when the agent began to read until its record arrived
     * @param failedSince since when the cluster has been FAILED; null if it is not
     */
    KnownWrites after(WriteActivity activity, Gap read, @Nullable Instant failedSince) {
        String digest = activity.seqNos();
        return new KnownWrites(read.from(), blocks.after(activity.isBlocked(), new Gap(at, read.from())),
                digest == null ? seqNos : seqNosAfter(digest, read, failedSince));
    }

    private SeqNos seqNosAfter(String digest, Gap read, @Nullable Instant failedSince) {
        if (seqNos != null && seqNos.digest().equals(digest)) {
            return new SeqNos(digest, new Gap(seqNos.unchanged().from(), read.from()), wroteWhileFailedAt());
        }
        // A write ends the earlier quiet period. Otherwise one write per minute would hide hours of missing writes.
        boolean wasFailed = seqNos != null && failedSince != null && seqNos.unchanged().to().isAfter(failedSince);
        return new SeqNos(digest, new Gap(read.to(), read.from()), wasFailed ? read.to() : wroteWhileFailedAt());
    }

    @Nullable
    Instant wroteWhileFailedAt() {
        return seqNos == null ? null : seqNos.wroteWhileFailedAt();
    }

    /** Returns the periods in which the cluster accepted no writes, provided that it had no master. */
    Gaps quiet(Instant now) {
        return new Gaps(blocks.upTo(now)).plus(Stream.ofNullable(seqNos).map(SeqNos::unchanged).toList());
    }
}
