package io.evenkeel.replication;

import io.evenkeel.replication.rules.Failure;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the replication of one index stands.
 *
 * @param failure why it is not copied now, and what to do; null while it is
 */
public record IndexStatus(String index, State state, Progress progress, @Nullable Failure failure) {

    static final int EXAMPLES = 3;

    /** An alias moves in spite of so many rejected documents, or of 1 %, as traffic does. */
    private static final int FEW_REJECTED = 10;

    public enum State {
        /** It has not caught up since the start of this process. */
        FILLING,
        FOLLOWING,
        /** The source has deleted it. Its copy answers searches until its successor has caught up. */
        DELETED,
        /** It waits for a cluster, a privilege or another process. It continues by itself. */
        WAITING,
        /** It cannot be copied exactly. */
        REFUSED,
        /** Copying could destroy data, so a person must decide. */
        STOPPED
    }

    /**
     * @param documents in the copy
     * @param copiedWrites how many sequence numbers of the source it has passed, of {@code writes}
     * @param completeAsOf the copy has each write and each delete from before this time; null until it has caught up
     * @param rejected documents that the target has refused, with some {@code examples}
     */
    public record Progress(long documents, long copiedWrites, long writes, @Nullable Instant completeAsOf,
            long rejected, List<String> examples) {

        static final Progress NONE = new Progress(0, 0, 0, null, 0, List.of());
    }

    boolean hasCaughtUpWith(Instant time) {
        var complete = progress.completeAsOf();
        return complete != null && !complete.isBefore(time) && state != State.STOPPED && state != State.REFUSED;
    }

    public boolean hasFewRejected() {
        return progress.rejected() <= Math.min(progress.documents(),
                Math.max(FEW_REJECTED, progress.documents() / 100));
    }
}
