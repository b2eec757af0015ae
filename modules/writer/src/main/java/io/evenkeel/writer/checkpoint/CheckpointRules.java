package io.evenkeel.writer.checkpoint;

import static io.evenkeel.writer.Obstacle.Kind.NEEDS_RESTORE;
import static io.evenkeel.writer.Obstacle.Kind.UNSAFE;

import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.elasticsearch.IndexState;
import org.jspecify.annotations.Nullable;

/**
 * Compares a topic and an index with their last checkpoint. No I/O.
 *
 * <pre>
 * since the checkpoint                       result
 * nothing but progress                       continue
 * a new topic and a higher epoch             continue at offset 0
 * only one of these two, or more partitions  UNSAFE: versions no longer order the writes
 * the topic ends before the offsets          UNSAFE: likewise
 * the topic starts after the offsets         NEEDS_RESTORE
 * a shard has another history                NEEDS_RESTORE
 * </pre>
 */
public final class CheckpointRules {

    private static final String START_OVER = ". Create the topic again, and raise the epoch of the index";

    private CheckpointRules() {}

    /**
     * The checkpoint of a copy that has had no queued write yet.
     *
     * @param documents of this copy
     * @param peerDocuments of the other copy, before its first queued write
     */
    static Checkpoint first(IndexCopy copy, TopicState topic, IndexState index, long documents, long peerDocuments)
            throws ObstacleException {
        require(documents >= peerDocuments, NEEDS_RESTORE, "the index has " + documents + " documents, but "
                + copy.peer().id() + " had " + peerDocuments + " before the first queued write");
        var first = new Checkpoint(Checkpoint.FIRST_GENERATION, copy.index().epoch(), topic.id(), topic.origin(),
                index.name(), index.histories(), documents);
        requireComplete(first, topic, index);
        return first;
    }

    /** The checkpoint that holds now. The topic must have passed {@link #requireOrdered}. */
    static Checkpoint next(QueuedIndex queued, Checkpoint last, TopicState topic, IndexState index)
            throws ObstacleException {
        var next = topic.id().equals(last.topicId())
                ? last.advance(topic)
                : new Checkpoint(last.generation() + 1, queued.epoch(), topic.id(), topic.origin(), last.index(),
                        last.histories(), last.initialDocuments());
        requireComplete(next, topic, index);
        return next;
    }

    /** Checks that each new record of the topic gets a higher version than the earlier writes of its document. */
    public static void requireOrdered(QueuedIndex queued, @Nullable Checkpoint last, TopicState topic)
            throws ObstacleException {
        String name = "topic " + queued.topic().name();
        if (last != null && topic.id().equals(last.topicId())) {
            require(topic.partitions() == last.offsets().size(), UNSAFE, name + " has grown from "
                    + last.offsets().size() + " to " + topic.partitions() + " partitions" + START_OVER);
            require(queued.epoch() == last.epoch(), UNSAFE, name + " has epoch " + last.epoch()
                    + ", but the configuration says " + queued.epoch() + ". Correct the configuration");
            require(topic.truncated(last.advance(topic).offsets()) == 0, UNSAFE,
                    name + " has lost records that were already applied" + START_OVER);
        } else if (last != null) {
            require(queued.epoch() > last.epoch(), UNSAFE,
                    name + " was created again. Set the epoch of the index to " + (last.epoch() + 1));
        }
        require(topic.partitions() == queued.topic().partitions(), UNSAFE,
                name + " has " + topic.partitions() + " partitions, but the configuration says "
                        + queued.topic().partitions() + ". Correct the configuration");
    }

    private static void requireComplete(Checkpoint checkpoint, TopicState topic, IndexState index)
            throws ObstacleException {
        require(index.histories().equals(checkpoint.histories()), NEEDS_RESTORE,
                "the index has a new history: it was created again, was restored, or has lost a shard");
        long gap = topic.gap(checkpoint.offsets());
        require(gap == 0, NEEDS_RESTORE, "Kafka has deleted " + gap + " writes before they were applied");
    }

    private static void require(boolean condition, Obstacle.Kind kind, String otherwise) throws ObstacleException {
        if (!condition) {
            throw new ObstacleException(kind.because(otherwise));
        }
    }
}
