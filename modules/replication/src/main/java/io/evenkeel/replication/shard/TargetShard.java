package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.definition.IndexDefinition.Request;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.ShardListing;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Everything that a {@link ShardWriter} does to the target, so that its protocol can also run in memory. */
interface TargetShard {

    /** The document in which the target stores the position of the shard. */
    interface PositionStore {

        /** Returns null if there is no position, and {@code known} itself if that is still current. */
        @Nullable
        Stored<Position> read(@Nullable Stored<Position> known) throws ClusterException;

        /** Returns null unless the stored position is still {@code expected}, which is null if there was none. */
        @Nullable
        Stored<Position> write(Position next, @Nullable Stored<Position> expected) throws ClusterException;
    }

    /** The shard at one point in time, with every write that was durable when the view was opened. */
    interface View extends AutoCloseable {

        /** Returns the highest sequence number from before the view was opened. */
        long end();

        long term();

        /** Reads the documents above this sequence number, with their content. */
        void readAbove(long seqNo, ShardListing.Visitor visitor) throws ClusterException, InterruptedException;

        long countUpTo(long seqNo) throws ClusterException;

        /** Returns the sequence numbers of those of these documents that exist. */
        Map<String, Long> lookUp(List<String> ids) throws ClusterException;

        /** Returns whether the shard still has no write above {@link #end}. */
        boolean isCurrent() throws ClusterException, InterruptedException;

        @Override
        void close() throws ClusterException;
    }

    /** The response to one write. The numbers are those of the written document, and -1 unless it was applied. */
    record Result(WriteOutcome outcome, long seqNo, long version) {

        boolean isApplied() {
            return outcome instanceof WriteOutcome.Applied;
        }
    }

    /** Returns the primary term that the shard had when it was last read. */
    long term();

    /** Reads the highest sequence number that the shard has used. */
    long readEnd() throws ClusterException;

    long digest(byte[] document);

    /** Returns a document as a write that creates it would store it. If that differs, another write must follow. */
    default Hit asCreated(Hit document) {
        return document;
    }

    /** Reads the current state of those of these documents that exist, without their content. */
    Map<String, Hit> get(List<DocumentId> ids) throws ClusterException;

    /** Sends the writes once, in order. If this throws, any of them may have been applied, or may be applied later. */
    List<Result> write(List<Write> writes) throws ClusterException;

    /** Sends a request while the shard forgets the version of a deleted document at once, if the target allows it. */
    <T> T withoutTombstones(Request<T> request) throws ClusterException;

    View open() throws ClusterException, InterruptedException;
}
