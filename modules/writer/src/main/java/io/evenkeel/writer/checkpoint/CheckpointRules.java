package io.evenkeel.writer.checkpoint;

import static io.evenkeel.writer.Obstacle.Kind.NEEDS_RESTORE;
import static io.evenkeel.writer.Obstacle.Kind.UNSAFE;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.Rollover;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.index.IndexState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a topic and an index with their last checkpoint. No I/O.
 *
 * <pre>
 * since the checkpoint                same epoch     higher epoch
 * nothing but progress                continue       continue
 * the topic is new                    UNSAFE         start at offset 0
 * the topic has more partitions       UNSAFE         start at the checkpoint, which is older than they are
 * a partition ends before its offset  UNSAFE         start at the beginning of that partition
 * the topic starts after the offsets  NEEDS_RESTORE
 * a shard has another history         NEEDS_RESTORE
 * </pre>
 *
 * An index that appends needs no order, so its topic may grow. It may also roll over.
 */
public final class CheckpointRules {

    private CheckpointRules() {}

    /** The checkpoint that holds now. */
    static Checkpoint next(QueuedIndex queued, @Nullable Checkpoint last, TopicState topic, IndexState index)
            throws ClusterException {
        long generation = last == null ? Checkpoint.FIRST_GENERATION : last.generation();
        var offsets = topic.reached(last);
        if (last != null) {
            requireSameShards(queued, last, index);
            var restart = findRestart(queued, last, topic);
            generation += restart.isPresent() ? 1 : 0;
            offsets = restart.orElse(offsets);
        }
        long gap = topic.gap(offsets);
        require(gap == 0, NEEDS_RESTORE, "Kafka has deleted " + gap + " writes before they were applied");
        return new Checkpoint(generation, queued.epoch(), topic.id(), offsets, index.name(), index.histories());
    }

    private static Optional<List<Long>> findRestart(QueuedIndex queued, Checkpoint last, TopicState topic) {
        if (!topic.id().equals(last.topicId())) {
            return Optional.of(topic.origin());
        }
        var reached = topic.reached(last);
        if (topic.truncated(reached) > 0) {
            return Optional.of(IntStream.range(0, topic.partitions())
                    .mapToObj(number -> (reached.get(number) > topic.ends().get(number) ? topic.starts() : reached)
                            .get(number))
                    .toList());
        }
        return queued.epoch() > last.epoch() && topic.partitions() > last.offsets().size()
                ? Optional.of(topic.padded(last.offsets()))
                : Optional.empty();
    }

    private static void requireSameShards(QueuedIndex queued, Checkpoint last, IndexState index)
            throws ClusterException {
        if (index.name().equals(last.index())) {
            require(index.histories().equals(last.histories()), NEEDS_RESTORE,
                    "the index has a new history: it was created again, was restored, or has lost a shard");
        } else if (queued.appends()) {
            require(index.members().containsKey(last.index())
                    || Rollover.number(index.name()) > Rollover.number(last.index()), NEEDS_RESTORE,
                    "index " + last.index() + " is gone, and " + index.name() + " is no rollover of it");
        } else {
            throw NEEDS_RESTORE.exception("the name now stands for " + index.name()
                    + ", which may lack writes. After a reindex, point it to " + last.index() + " again, and run: "
                    + CommandLine.of(new Remedy.SwapIndex(queued.name(), index.name())));
        }
    }

    /** Checks that each new record of the topic wins against the earlier writes of its document. */
    public static void requireOrdered(QueuedIndex queued, @Nullable Checkpoint last, TopicState topic)
            throws ClusterException {
        String name = "topic " + queued.topic().name();
        if (last != null) {
            boolean isNew = !topic.id().equals(last.topicId());
            boolean isTruncated = topic.truncated(topic.reached(last)) > 0;
            boolean isRaised = queued.epoch() > last.epoch();
            String raise = "the epoch of the index to " + (last.epoch() + 1);
            require(isRaised || !isNew, UNSAFE, name + " was created again. Set " + raise
                    + ". Then compare the clusters, which may have applied different parts of the old topic");
            require(isRaised || !isTruncated, UNSAFE,
                    name + " has lost records that were already applied. Set " + raise);
            require(isRaised || queued.appends() || topic.partitions() == last.offsets().size(), UNSAFE,
                    name + " has grown from " + last.offsets().size() + " to " + topic.partitions()
                            + " partitions. Keep the topic. Set partitions to " + topic.partitions() + ", and "
                            + raise);
            // The epoch is a part of each appended id, so the two clusters would give one record different ids.
            boolean mayRise = !queued.appends() || isNew || isTruncated;
            require(queued.epoch() == last.epoch() || (isRaised && mayRise), UNSAFE, name + " has epoch " + last.epoch()
                    + ", but the configuration says " + queued.epoch() + ". Correct the configuration");
        }
        require(queued.appends() || topic.partitions() == queued.topic().partitions(), UNSAFE,
                name + " has " + topic.partitions() + " partitions, but the configuration says "
                        + queued.topic().partitions() + ". Correct the configuration");
    }

    /** The advice for a stored version that would win against the next records. */
    public static String describeForeign(long version) {
        return "version " + version
                + ", which is not from the topic. Stop other programs that write to the index, and set its epoch to "
                + (QueuedIndex.epochOf(version) + 1);
    }

    private static void require(boolean condition, Obstacle.Kind kind, String otherwise) throws ClusterException {
        if (!condition) {
            throw kind.exception(otherwise);
        }
    }
}
