package io.evenkeel.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.replication.rules.Failure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the replication of one index stands.
 *
 * @param failure why it, or one of its shards, is not copied now, and what to do; otherwise null
 * @param differences how the definition of the copy differs from that of the source, and what to do
 * @param isResync whether an earlier copy is being replaced, so that earlier reports about it no longer hold
 */
public record IndexStatus(String index, State state, Progress progress, @Nullable Failure failure,
        List<String> differences, boolean isResync) {

    static final int EXAMPLES = 3;

    /** An alias moves in spite of so many rejected documents, or of 1 %, as traffic does. */
    private static final int FEW_REJECTED = 10;

    public enum State {
        /** It has not caught up since the start of this process. */
        FILLING,
        /** It has caught up: the copy has all documents and the definition of the source, apart from its lag. */
        FOLLOWING,
        /** It follows, but documents are rejected, or the definition of the copy differs. */
        INCOMPLETE,
        /** It is closed in both clusters, and the copy has all its documents. */
        CLOSED,
        /** The source has deleted it. Its copy answers searches until its successor has caught up. */
        DELETED,
        /** It waits for a cluster, a shard, a privilege or another process. It continues by itself. */
        WAITING,
        /** It cannot be copied exactly. */
        REFUSED,
        /** Copying could destroy data, so a person must decide. */
        STOPPED
    }

    /**
     * The guarantee for one shard. It excludes documents that are rejected, or that the source has deleted since.
     *
     * @param writesAsOf the copy has each document that existed at this time, in that version or a newer one; null
     *     until the writes have caught up
     * @param deletesAsOf the copy has no version of a document that was deleted before this time; null until the
     *     deletes have caught up
     */
    public record ShardLag(int shard, @Nullable Instant writesAsOf, @Nullable Instant deletesAsOf) {}

    /**
     * @param documents in the copy
     * @param copiedWrites how many sequence numbers of the source it has passed, of {@code writes}
     * @param rejected documents that the target has refused or that are unreadable, with some {@code examples}
     */
    public record Progress(long documents, long copiedWrites, long writes, List<ShardLag> shards, long rejected,
            List<String> examples) {

        static final Progress NONE = new Progress(0, 0, 0, List.of(), 0, List.of());

        /** The oldest {@link ShardLag#writesAsOf}; null unless every shard has one. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant writesAsOf() {
            return oldest(shards.stream().map(shard -> Optional.ofNullable(shard.writesAsOf())).toList());
        }

        /** The oldest {@link ShardLag#deletesAsOf}; null unless every shard has one. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant deletesAsOf() {
            return oldest(shards.stream().map(shard -> Optional.ofNullable(shard.deletesAsOf())).toList());
        }

        /** The copy has both the writes and the deletes from before this time; null until both have caught up. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public @Nullable Instant completeAsOf() {
            return oldest(List.of(Optional.ofNullable(writesAsOf()), Optional.ofNullable(deletesAsOf())));
        }

        private static @Nullable Instant oldest(List<Optional<Instant>> times) {
            return times.contains(Optional.<Instant>empty())
                    ? null
                    : times.stream().flatMap(Optional::stream).min(Comparator.naturalOrder()).orElse(null);
        }
    }

    /** An index that follows is {@link State#INCOMPLETE} if it has a difference or a rejected document. */
    public IndexStatus {
        if (state == State.FOLLOWING && (progress.rejected() > 0 || !differences.isEmpty())) {
            state = State.INCOMPLETE;
        }
    }

    IndexStatus withDifferences(List<String> more) {
        return new IndexStatus(index, state, progress, failure,
                Stream.concat(differences.stream(), more.stream()).toList(), isResync);
    }

    /** Whether each of its shards is being copied, and has caught up once. */
    public boolean follows() {
        return state == State.FOLLOWING || state == State.INCOMPLETE;
    }

    boolean hasCaughtUpWith(Instant time) {
        var complete = progress.completeAsOf();
        return complete != null && !complete.isBefore(time) && state != State.STOPPED && state != State.REFUSED;
    }

    public boolean hasFewRejected() {
        return isFew(progress.rejected(), progress.documents());
    }

    /** Whether a copy with so many documents is still usable in spite of so many wrong ones. */
    public static boolean isFew(long wrong, long documents) {
        return wrong <= Math.min(documents, Math.max(FEW_REJECTED, documents / 100));
    }
}
