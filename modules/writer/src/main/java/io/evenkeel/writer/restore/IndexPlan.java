package io.evenkeel.writer.restore;

import io.evenkeel.writer.QueuedCopy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a restore does with one index. */
public sealed interface IndexPlan {

    /** Returns the index name that the operator uses, which may be an alias. */
    String index();

    /** Returns a description of the plan for the operator. */
    String description();

    /** The index cannot be restored until an operator intervenes. */
    record Blocked(String index, String description) implements IndexPlan {}

    /** An index that is not queued, and so has no Kafka topic, and that already exists. It is left unchanged. */
    record Keep(String index, String description) implements IndexPlan {}

    /** A queued index that is intact, but may still be replaying. */
    record CatchUp(String index, String description, QueuedCopy copy) implements IndexPlan {}

    /** An index that is not queued. It has no Kafka topic to replay, so it is restored from the snapshot alone. */
    record SnapshotOnly(String index, String description, Source source) implements IndexPlan {}

    /**
     * A queued index that is rebuilt by restoring a snapshot and replaying the topic from the given offsets.
     *
     * @param source the snapshot, or null if the existing index is kept and only the topic is replayed
     */
    record Rebuild(String index, String description, QueuedCopy copy, @Nullable Source source, String topicId,
            List<Long> offsets) implements IndexPlan {}

    /**
     * The snapshot to restore from.
     *
     * @param index the name of the index in the snapshot, or a comma-separated list if it has rolled over
     */
    record Source(String repository, Snapshot snapshot, String index) {}
}
