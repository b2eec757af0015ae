package io.evenkeel.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.seed.SeedProgress;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replication status of one index.
 *
 * @param failure why the index or one of its shards is not being copied, and what to do; null if nothing is wrong
 * @param differences how the definition of the copy differs from that of the source, and what to do
 * @param seed the progress of the snapshot or the restore; null unless the copy is being seeded
 * @param advice what would make the initial sync faster; null if it has ended, or nothing is known to
 */
public record IndexStatus(String index, State state, Progress progress, @Nullable Failure failure,
        List<String> differences, @Nullable SeedProgress seed, @Nullable String advice) {

    static final int EXAMPLES = 3;

    /** The state of an index. The names are printed by {@code --output json}. */
    public enum State {
        /** The index has not caught up since this process started. */
        SYNCING,
        /** The index has caught up: apart from the lag, the copy has all documents and the definition of the source. */
        FOLLOWING,
        /** The index is being replicated, but documents are rejected or the definition of the copy differs. */
        INCOMPLETE,
        /** The index is closed in both clusters, and the copy has all documents. */
        CLOSED,
        /** The source has deleted the index. The copy keeps serving searches until its successor has caught up. */
        DELETED,
        /** Replication is waiting for a cluster, a shard, a privilege or another process. It resumes automatically. */
        WAITING,
        /** The index cannot be copied exactly. */
        REFUSED,
        /** Copying could destroy data, so an operator must decide. */
        STOPPED
    }

    /**
     * The times up to which the copy of one shard is guaranteed to match its source. The guarantee excludes rejected
     * documents, and documents that the source has deleted since.
     *
     * @param writesAsOf the copy has each document that existed at this time, in that version or a newer one; null
     *     until the writes have caught up
     * @param deletesAsOf the copy has no version of a document that was deleted before this time; null until the
     *     deletes have caught up
     */
    public record ShardLag(int shard, @Nullable Instant writesAsOf, @Nullable Instant deletesAsOf) {}

    /**
     * The progress of all shards of an index.
     *
     * @param documents the number of documents in the copy
     * @param copiedWrites how many sequence numbers of the source have been processed
     * @param writes how many sequence numbers the source has used
     * @param rejected the number of documents that the target has rejected or that are unreadable
     * @param examples the reasons for a few of these rejections
     * @param keepsVersions whether the copy gets the external versions of its source
     */
    public record Progress(long documents, long copiedWrites, long writes, List<ShardLag> shards, long rejected,
            List<String> examples, boolean keepsVersions) {

        static final Progress NONE = new Progress(0, 0, 0, List.of(), 0, List.of(), false);

        static Progress of(SeedProgress seed) {
            return new Progress(0, seed.copiedWrites(), seed.writes(), List.of(), 0, List.of(), false);
        }

        /** Returns the oldest {@link ShardLag#writesAsOf}, or null unless every shard has one. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant writesAsOf() {
            return oldest(ShardLag::writesAsOf);
        }

        /** Returns the oldest {@link ShardLag#deletesAsOf}, or null unless every shard has one. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant deletesAsOf() {
            return oldest(ShardLag::deletesAsOf);
        }

        /**
         * Returns the time up to which the copy has both the writes and the deletes, or null until both have caught up.
         */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant completeAsOf() {
            var writesAsOf = writesAsOf();
            var deletesAsOf = deletesAsOf();
            if (writesAsOf == null || deletesAsOf == null) {
                return null;
            }
            return Collections.min(List.of(writesAsOf, deletesAsOf));
        }

        private @Nullable Instant oldest(Function<ShardLag, @Nullable Instant> asOf) {
            Instant oldest = null;
            for (var shard : shards) {
                var time = asOf.apply(shard);
                if (time == null) {
                    return null;
                }
                if (oldest == null || time.isBefore(oldest)) {
                    oldest = time;
                }
            }
            return oldest;
        }
    }

    /**
     * Downgrades {@link State#FOLLOWING} to {@link State#INCOMPLETE} if the definition of the copy differs from that of
     * the source, or if a document is rejected.
     */
    public IndexStatus {
        if (state == State.FOLLOWING && (progress.rejected() > 0 || !differences.isEmpty())) {
            state = State.INCOMPLETE;
        }
    }

    public IndexStatus(String index, State state, Progress progress, @Nullable Failure failure,
            List<String> differences) {
        this(index, state, progress, failure, differences, null, null);
    }

    IndexStatus withDifferences(List<String> more) {
        return new IndexStatus(index, state, progress, failure,
                Stream.concat(differences.stream(), more.stream()).toList(), seed, advice);
    }

    /** Returns whether every shard is being copied and has caught up at least once. */
    public boolean follows() {
        return state == State.FOLLOWING || state == State.INCOMPLETE;
    }

    /** Returns whether the copy has caught up at least once, or is one that replication does not wait for. */
    public boolean hasCaughtUp() {
        return state == State.REFUSED || state == State.DELETED
                || (state != State.STOPPED && progress.completeAsOf() != null);
    }

    boolean hasCaughtUpWith(Instant time) {
        var complete = progress.completeAsOf();
        return complete != null && !complete.isBefore(time) && state != State.STOPPED && state != State.REFUSED;
    }

    /** Returns whether so few documents are rejected that the copy may receive aliases and traffic. */
    public boolean hasFewRejected() {
        return Tolerance.accepts(progress.rejected(), progress.documents() + progress.rejected());
    }

}
