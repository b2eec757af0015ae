package io.evenkeel.writer.checkpoint;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * An assertion that the shards with these history UUIDs contain every write below these offsets, except for dead
 * letters. Committed offsets alone cannot show this, because an index may have lost data since the commit.
 *
 * @param generation incremented whenever the offsets start over: on a restore, an alias swap or a change of the topic.
 *     Every commit of the consumer group carries it, so commits from before a restore are ignored
 * @param offsets the next offset to apply in each partition
 * @param index the name of the concrete index, as a snapshot lists it, even if the writer uses an alias
 * @param histories the {@code history_uuid} of each shard
 */
public record Checkpoint(long generation, int epoch, String topicId, List<Long> offsets, String index,
        List<String> histories) implements CheckpointRecord {

    public static final long FIRST_GENERATION = 1;

    public Checkpoint {
        offsets = List.copyOf(offsets);
        // Intern the strings, because a restore holds a month of checkpoints in memory and nearly all of them repeat
        // the same values.
        histories = histories.stream().map(String::intern).toList();
    }

    /**
     * Returns whether this checkpoint has a newer generation or epoch than the given one. A writer that still uses the
     * given checkpoint must then stop.
     */
    boolean supersedes(Checkpoint other) {
        return generation > other.generation || (generation == other.generation && epoch > other.epoch);
    }

    /** Returns a commit for this offset, tagged with this generation. */
    public OffsetAndMetadata commitAt(long offset) {
        return new OffsetAndMetadata(offset, "generation " + generation);
    }

    /**
     * Returns the offset at which to resume a partition, normally the committed one. The checkpoint's offset is used
     * instead if the commit has expired, or comes from another generation or program, so that no record is skipped.
     */
    public long resumeAt(int partition, @Nullable OffsetAndMetadata committed) {
        long own = offsets.get(partition);
        if (committed == null || !committed.metadata().equals(commitAt(own).metadata())) {
            return own;
        }
        return Math.max(own, committed.offset());
    }

    /** Returns this checkpoint, advanced by what the consumer group has committed since. */
    Checkpoint advance(TopicState topic) {
        var reached = IntStream.range(0, offsets.size())
                .mapToObj(partition -> resumeAt(partition, topic.committed().get(partition)))
                .toList();
        return new Checkpoint(generation, epoch, topicId, reached, index, histories);
    }
}
