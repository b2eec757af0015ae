package io.evenkeel.writer.checkpoint;

import static io.evenkeel.writer.WriteFailure.Kind.NEEDS_RESTORE;
import static io.evenkeel.writer.WriteFailure.Kind.UNSAFE;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.Rollover;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.index.IndexState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a topic and an index with their last checkpoint, to decide whether and where the writer may continue. It
 * does no I/O.
 *
 * <pre>
 * change since the checkpoint         same epoch     higher epoch
 * only progress                       continue       continue
 * the topic was recreated             UNSAFE         start at offset 0
 * the topic has more partitions       UNSAFE         start at the checkpoint, which predates them
 * a partition ends before its offset  UNSAFE         start at the beginning of that partition
 * the topic starts after the offsets  NEEDS_RESTORE
 * a shard has a different history     NEEDS_RESTORE
 * </pre>
 *
 * <p>
 * An index in append mode does not depend on the order of records, so its topic may gain partitions. It may also roll
 * over.
 */
public final class CheckpointRules {

    private CheckpointRules() {}

    /** Returns the checkpoint that is valid now, or throws if the index needs a restore. */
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
            throw NEEDS_RESTORE.exception("the name now points to " + index.name()
                    + ", which may lack writes. After a reindex, point it to " + last.index() + " again, and run: "
                    + CommandLine.of(new Remedy.SwapIndex(queued.name(), index.name())));
        }
    }

    /**
     * Checks that every new record in the topic of a queued index will overwrite the earlier writes of its document.
     * That fails, for example, if the topic was recreated without raising the epoch, because document versions are
     * derived from offsets.
     */
    public static void requireOrdered(QueuedIndex queued, @Nullable Checkpoint last, TopicState topic)
            throws ClusterException {
        String name = "topic " + queued.topic().name();
        if (last != null) {
            boolean isNew = !topic.id().equals(last.topicId());
            boolean isTruncated = topic.truncated(topic.reached(last)) > 0;
            boolean isRaised = queued.epoch() > last.epoch();
            String raise = "the epoch of the index to " + (last.epoch() + 1) + " in Evenkeel's configuration";
            require(isRaised || !isNew, UNSAFE, name + " was created again. Set " + raise
                    + ". Then compare the clusters, which may have applied different parts of the old topic");
            require(isRaised || !isTruncated, UNSAFE,
                    name + " has lost records that were already applied. Set " + raise);
            require(isRaised || queued.appends() || topic.partitions() == last.offsets().size(), UNSAFE,
                    name + " has grown from " + last.offsets().size() + " to " + topic.partitions()
                            + " partitions. Keep the topic. Set partitions to " + topic.partitions() + ", and "
                            + raise);
            // In append mode, allow a higher epoch only for a recreated or truncated topic. The epoch is part of each
            // document ID, so the two clusters would otherwise assign different IDs to the same record.
            boolean mayRise = !queued.appends() || isNew || isTruncated;
            require(queued.epoch() == last.epoch() || (isRaised && mayRise), UNSAFE, name + " has epoch " + last.epoch()
                    + ", but the configuration says " + queued.epoch() + ". Correct the configuration");
        }
        require(queued.appends() || topic.partitions() == queued.topic().partitions(), UNSAFE,
                name + " has " + topic.partitions() + " partitions, but the configuration says "
                        + queued.topic().partitions() + ". Correct the configuration");
    }

    /** Returns the message for a stored version that did not come from the topic and would block later records. */
    public static String describeForeign(long version) {
        return "version " + version
                + ", which is not from the topic. Stop other programs that write to the index, and set its epoch to "
                + (QueuedIndex.epochOf(version) + 1) + " in Evenkeel's configuration";
    }

    private static void require(boolean condition, WriteFailure.Kind kind, String otherwise) throws ClusterException {
        if (!condition) {
            throw kind.exception(otherwise);
        }
    }
}
