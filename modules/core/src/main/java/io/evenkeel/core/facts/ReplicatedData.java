package io.evenkeel.core.facts;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.time.Gaps.Gap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A report of the data that is missing from a cluster's copies of the replicated indices of a service. It describes
 * only the data, not whether replication is running. The writer process, which runs the replication, stores the report
 * in the cluster that has the copies, so it is still available when the source cluster is down.
 *
 * @param checkedAt when the writer last checked the copies
 * @param lags how far groups of shards are behind the source. Each shard is at least as current as one of these
 *     entries, except for the defects in {@code flaws}
 * @param flaws the defects that lag does not explain, such as rejected documents; only the worst few per cause
 * @param progressAt when an initial sync or a rewind last made progress; null if none is running
 * @param sync the progress of that sync or rewind; null if none is running, or if its rate is not measured yet
 * @param indices the indices that are furthest behind, for display; null if the writer has not listed them
 * @param shortfalls the names under which clients would find too few documents; only the worst few
 */
public record ReplicatedData(Instant checkedAt, List<Lag> lags, List<Flaw> flaws, @Nullable Instant progressAt,
        @Nullable SyncProgress sync, @Nullable CopiedIndices indices, @Nullable List<Shortfall> shortfalls) {

    /**
     * The lag of a group of shards, or of an alias that points to other indices than in the source.
     *
     * @param entry the index name or pattern of the service that selects the shards, without its exclusions
     * @param name the index or alias that is furthest behind; null if the lag applies to the whole entry
     * @param hasAlias whether clients can reach these indices through an alias
     * @param writesAsOf the copies have all writes from before this time
     * @param deletesAsOf the copies have all deletes from before this time
     * @param uncopied how many writes were still to be copied when the source was last polled
     */
    public record Lag(String entry, @Nullable String name, boolean hasAlias, Instant writesAsOf, Instant deletesAsOf,
            long uncopied, Activity activity) {

        public Lag {
            requireNonNull(entry);
            requireNonNull(writesAsOf);
            requireNonNull(deletesAsOf);
            requireNonNull(activity);
        }

        public static Lag completeAsOf(String entry, Instant time) {
            return new Lag(entry, null, true, time, time, 0, Activity.NONE);
        }

        /** Returns the same times for this index or alias. */
        public Lag of(String nextEntry, String nextName, boolean nextHasAlias) {
            return new Lag(nextEntry, nextName, nextHasAlias, writesAsOf, deletesAsOf, uncopied, activity);
        }

        public Lag with(long nextUncopied, Activity next) {
            return new Lag(entry, name, hasAlias, writesAsOf, deletesAsOf, nextUncopied, next);
        }

        private Lag plus(Duration offset) {
            return new Lag(entry, name, hasAlias, writesAsOf.plus(offset), deletesAsOf.plus(offset), uncopied,
                    activity.plus(offset));
        }
    }

    /**
     * What the polls have shown about the source shards since their copies were last complete.
     *
     * @param lastWriteAt the last poll that showed a new sequence number; null if the copies have that write
     * @param pauses the periods in which the source reported the index as closed or the primary shard as unassigned
     * @param failedReads the period, up to the last poll, in which the source has failed replication's reads; null if
     *     it serves them
     */
    public record Activity(@Nullable Instant lastWriteAt, List<Gap> pauses, @Nullable Gap failedReads) {

        public static final Activity NONE = new Activity(null, List.of(), null);

        public Activity {
            pauses = List.copyOf(pauses);
        }

        private Activity plus(Duration offset) {
            UnaryOperator<Gap> shift = gap -> new Gap(gap.from().plus(offset), gap.to().plus(offset));
            return new Activity(lastWriteAt == null ? null : lastWriteAt.plus(offset),
                    pauses.stream().map(shift).toList(), failedReads == null ? null : shift.apply(failedReads));
        }
    }

    /**
     * Why the copy of an index lacks documents that its replication lag does not explain. The names are stored, so do
     * not rename one.
     */
    public enum Cause {
        /** The copy has not had all documents yet since it was created or resynced. */
        INITIAL_SYNC,
        /** The cluster was active before, and a rewind has not undone its unreplicated writes yet. */
        NEEDS_REWIND,
        /** A shard was restored, or has lost writes. */
        HISTORY_CHANGED,
        /** Replication does not copy the index, although it has documents. */
        NOT_COPIED,
        DELETED,
        /** The copy is closed, but its source is open. */
        CLOSED,
        /**
         * The writer wants to close the copy briefly, once searches no longer fall back to it. The copy lacks nothing.
         */
        CLOSING,
        /** The copy has {@code index.blocks.read}, so its searches fail. */
        READ_BLOCKED,
        /** Another program has written to the copy. The documents that it has deleted or overwritten are missing. */
        FOREIGN_WRITES,
        REJECTED,
        /** A comparison of samples has confirmed that documents are missing, outdated or not deleted. */
        DIFFERS,
        /** The index has replaced another one, so its newest writes may be most of what clients expect to find. */
        REPLACEMENT,
        /**
         * It is unknown how many documents are missing, for example because a shard of the copy has no active primary.
         */
        UNKNOWN;

        /** Returns whether the copy has never caught up, in which case the report may have no lag for it. */
        public boolean precedesLag() {
            return this == INITIAL_SYNC || this == NEEDS_REWIND || this == NOT_COPIED;
        }

        /** Returns whether the copy is not an older version of its source, so that it has no meaningful lag. */
        public boolean voidsLag() {
            return switch (this) {
                case INITIAL_SYNC, NEEDS_REWIND, NOT_COPIED, HISTORY_CHANGED, DELETED, UNKNOWN -> true;
                case CLOSED, CLOSING, READ_BLOCKED, FOREIGN_WRITES, REJECTED, DIFFERS, REPLACEMENT -> false;
            };
        }

        /** Parses a stored cause. A cause that only a newer version knows becomes UNKNOWN, which blocks a failover. */
        public static Cause parse(String name) {
            return Stream.of(values()).filter(cause -> cause.name().equals(name)).findFirst().orElse(UNKNOWN);
        }
    }

    /**
     * A defect of a copy that its lag does not explain.
     *
     * @param index null if the flaw affects all indices
     * @param missing how many of the {@code documents} are missing. Both are 0 unless the cause is FOREIGN_WRITES,
     *     REJECTED, DIFFERS or REPLACEMENT
     * @param hasAlias whether clients can reach the index through an alias; true if that is unknown
     * @param undeleted for DIFFERS, how many documents the copy still has although the source has deleted them; null if
     *     there are none
     * @param foreignWrites for FOREIGN_WRITES, how many sequence numbers replication has not used itself; null if
     *     unknown
     */
    public record Flaw(Cause cause, @Nullable String index, long missing, long documents, boolean hasAlias,
            @Nullable Long undeleted, @Nullable Long foreignWrites) {

        public Flaw {
            requireNonNull(cause);
        }

        public Flaw(Cause cause, @Nullable String index, long missing, long documents, boolean hasAlias) {
            this(cause, index, missing, documents, hasAlias, null, null);
        }

        public Flaw(Cause cause, @Nullable String index, long missing, long documents) {
            this(cause, index, missing, documents, true);
        }

        public Flaw(Cause cause, @Nullable String index) {
            this(cause, index, 0, 0);
        }

        /** Returns whether the copy lacks so much that no move may go to it. */
        public boolean lacksTooMuch() {
            return cause.voidsLag() || cause == Cause.CLOSED || cause == Cause.READ_BLOCKED
                    || !Tolerance.accepts(missing, documents);
        }

        public Flaw withAlias(boolean next) {
            return new Flaw(cause, index, missing, documents, next, undeleted, foreignWrites);
        }

        /** Returns the flaw under the name by which clients know the index, such as that of its data stream. */
        public Flaw about(String name, boolean nextHasAlias) {
            return new Flaw(cause, name, missing, documents, nextHasAlias, undeleted, foreignWrites);
        }

        public Flaw withUndeleted(long count) {
            return new Flaw(cause, index, missing, documents, hasAlias, count > 0 ? Long.valueOf(count) : null,
                    foreignWrites);
        }

        public Flaw withForeignWrites(long count) {
            return new Flaw(cause, index, missing, documents, hasAlias, undeleted, count);
        }
    }

    /**
     * An index or an alias that finds too few documents in this cluster, whatever has led to that.
     *
     * @param found 0 also if a search of the name fails
     * @param expected how many documents the name has had in the source for at least {@code maxLag}
     * @param hasAlias whether the name is an alias, or a copy that has one
     */
    public record Shortfall(String name, long found, long expected, boolean hasAlias) {

        public Shortfall {
            requireNonNull(name);
        }
    }

    public ReplicatedData {
        requireNonNull(checkedAt);
        lags = List.copyOf(lags);
        flaws = List.copyOf(flaws);
        shortfalls = shortfalls == null ? List.of() : List.copyOf(shortfalls);
    }

    @Override
    public List<Shortfall> shortfalls() {
        return requireNonNull(shortfalls);
    }

    /** Creates a report without the parts that are only for display. */
    public ReplicatedData(Instant checkedAt, List<Lag> lags, List<Flaw> flaws, @Nullable Instant progressAt) {
        this(checkedAt, lags, flaws, progressAt, null, null, List.of());
    }

    /** Returns the report for a cluster that cannot take over, however recent its data is. */
    public static ReplicatedData unusable(Cause cause, Instant now) {
        return new ReplicatedData(now, List.of(), List.of(new Flaw(cause, null)), null);
    }

    /**
     * Returns the report for the cluster that the traffic has just left. That cluster counts as complete only after a
     * planned switch that blocked its writes. Otherwise it needs a rewind.
     */
    public static ReplicatedData leftBy(TrafficMove move, DecisionPolicy.Service service) {
        var lags = service.replicated().stream().map(entry -> Lag.completeAsOf(entry.pattern().inclusion(), move.at()));
        return move.isVerified()
                ? new ReplicatedData(move.at(), lags.toList(), List.of(), null)
                : unusable(Cause.NEEDS_REWIND, move.at());
    }

    public ReplicatedData withProgressAt(@Nullable Instant time) {
        return new ReplicatedData(checkedAt, lags, flaws, time, sync, indices, shortfalls);
    }

    public ReplicatedData withSync(@Nullable SyncProgress next) {
        return new ReplicatedData(checkedAt, lags, flaws, progressAt, next, indices, shortfalls);
    }

    public ReplicatedData withIndices(@Nullable CopiedIndices next) {
        return new ReplicatedData(checkedAt, lags, flaws, progressAt, sync, next, shortfalls);
    }

    public ReplicatedData withShortfalls(List<Shortfall> next) {
        return new ReplicatedData(checkedAt, lags, flaws, progressAt, sync, indices, next);
    }

    public ReplicatedData with(Flaw flaw) {
        var others = flaws.stream().filter(each -> !each.equals(flaw));
        return new ReplicatedData(checkedAt, lags, Stream.concat(others, Stream.of(flaw)).toList(), progressAt, sync,
                indices, shortfalls);
    }

    /** Converts the report to a clock that is ahead by this offset. */
    public ReplicatedData plus(Duration offset) {
        return new ReplicatedData(checkedAt.plus(offset), lags.stream().map(lag -> lag.plus(offset)).toList(), flaws,
                progressAt == null ? null : progressAt.plus(offset), sync,
                indices == null ? null : indices.plus(offset), shortfalls);
    }
}
