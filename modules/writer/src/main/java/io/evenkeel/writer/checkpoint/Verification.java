package io.evenkeel.writer.checkpoint;

import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.writer.QueuedCopy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored result of comparing both copies of an index, and the state from which the next comparison continues.
 *
 * @param fullPasses the number of full passes that this result builds on. A sample that is unaware of the latest full
 *     pass must not replace that pass's result
 * @param sampledAt when the last sample or full pass began
 * @param offsets both copies had applied all records below these offsets when the comparison began
 * @param copies the result for each copy, by cluster ID
 */
public record Verification(Instant startedAt, long fullPasses, Instant sampledAt, List<Long> offsets,
        IndexResult result, Map<String, Copy> copies, Known known) implements CheckpointRecord {

    /**
     * The result for one copy.
     *
     * @param generation the copy's generation. The result does not apply to any other generation
     * @param wrong see {@link QueueReading.Comparison}, which also describes {@code lacking}
     * @param seqNos the sequence numbers up to which changes were compared, by index and shard
     */
    public record Copy(long generation, long wrong, long lacking, Map<String, List<Long>> seqNos) {

        public Copy {
            seqNos = Map.copyOf(seqNos);
        }
    }

    /**
     * Findings that are carried over to the next comparison, because a new sample would not find them again.
     *
     * @param ids a random subset of the documents that are known to differ
     * @param count the number of differences that these IDs represent
     * @param surplus how many more documents the primary has. Negative if the standby has more
     * @param doubled the surplus that comes from log lines that a retry has duplicated. They do not count as
     *     differences
     * @param lost some of the documents that both copies lack. Their records may no longer be among the recent records
     * @param letterOffsets the offsets up to which the dead letters have been read
     */
    public record Known(List<DocumentId> ids, long count, long surplus, long doubled, List<String> lost,
            List<Long> letterOffsets) {

        public Known {
            ids = List.copyOf(ids);
            lost = List.copyOf(lost);
            letterOffsets = List.copyOf(letterOffsets);
        }
    }

    public Verification {
        Stream.of(startedAt, sampledAt, result, known).forEach(Objects::requireNonNull);
        offsets = List.copyOf(offsets);
        copies = Map.copyOf(copies);
    }

    /** Returns the result for a copy, or empty if the copy has started a new generation since. */
    public Optional<Copy> about(QueuedCopy copy, Checkpoint current) {
        return Optional.ofNullable(copies.get(copy.cluster().value()))
                .filter(own -> own.generation() == current.generation());
    }

    /**
     * Returns whichever of this result and the given one takes precedence: the one that builds on more full passes, and
     * then the one that started later. The writer and a command may run comparisons concurrently.
     */
    Verification merge(Verification next) {
        return Comparator.comparingLong(Verification::fullPasses)
                .thenComparing(Verification::startedAt)
                .compare(next, this) >= 0 ? next : this;
    }
}
