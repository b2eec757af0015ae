package io.evenkeel.core.data;

import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The periods that do not count as lag, because the source was at fault and accepted no writes. The state of a cluster
 * alone does not show that, so each period needs evidence:
 *
 * <pre>
 * The source                        is excused
 * is FAILED                         from its first failed probe, or from the last write that a poll has seen
 * is OVERLOADED                     since the last write that a poll has seen, and only for a move from that overload
 * is QUORUM_LOST                    while it blocks writes, and since the last write that the agents have seen
 * fails the reads of replication    since the last write that a poll of the shard has seen
 * has a closed or unassigned shard  for that shard
 * </pre>
 *
 * <p>
 * A poll that finds no new write excuses nothing by itself. Otherwise the stopped copy of an index with one write per
 * minute would qualify for hours.
 *
 * @param failed the periods in which the source was FAILED or OVERLOADED, and no write was seen. That it took none is
 *     an assumption, because clients may reach a cluster that Evenkeel cannot
 * @param masterless the periods in which the source was QUORUM_LOST and is known to have taken no writes
 */
record Excuses(Gaps failed, Gaps masterless) {

    static final Excuses NONE = new Excuses(Gaps.NONE, Gaps.NONE);

    /** @param writes null if no agent has read the writes of the source */
    static Excuses of(Gaps failed, Gaps overloaded, Gaps quorumLost, @Nullable KnownWrites writes, Instant now) {
        if (writes == null) {
            return new Excuses(failed.plus(overloaded.periods()), Gaps.NONE);
        }
        // An overloaded cluster usually takes writes, so any change of its sequence numbers counts as one.
        var unwritten = overloaded.since(writes.changedAt());
        return new Excuses(failed.since(writes.wroteWhileFailedAt()).plus(unwritten.periods()),
                quorumLost.within(writes.quiet(now)));
    }

    /** Returns the periods that are excused for all indices. */
    Gaps all() {
        return failed.plus(masterless.periods());
    }

    /** Returns the periods that are excused for the replicated shards with this activity. */
    Gaps forShards(ReplicatedData.Activity activity) {
        var failedReads = activity.failedReads();
        return failed.plus(failedReads == null ? List.of() : List.of(failedReads))
                .since(activity.lastWriteAt())
                .plus(masterless.periods())
                .plus(activity.pauses());
    }
}
