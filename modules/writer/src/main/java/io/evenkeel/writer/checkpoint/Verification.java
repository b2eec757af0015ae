package io.evenkeel.writer.checkpoint;

import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.writer.IndexCopy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of comparing both copies of an index, and where the next comparison continues.
 *
 * @param fullPasses how many it builds on. A sample that knows nothing of the last one must not replace its result
 * @param sampledAt when the last sample or full pass began
 * @param offsets both copies had applied the records below them when it began
 * @param copies by cluster
 */
public record Verification(Instant startedAt, long fullPasses, Instant sampledAt, List<Long> offsets,
        IndexResult result, Map<String, Copy> copies, Known known) implements CheckpointRecord {

    /**
     * @param generation the result says nothing about another one
     * @param wrong see {@link QueueReading.Comparison}, also for {@code lacking}
     * @param seqNos by index and shard, up to where the changes were compared
     */
    public record Copy(long generation, long wrong, long lacking, Map<String, List<Long>> seqNos) {

        public Copy {
            seqNos = Map.copyOf(seqNos);
        }
    }

    /**
     * What a sample would not find again.
     *
     * @param ids a random part of the documents that are known to differ
     * @param count how many differences these stand for
     * @param surplus how many more documents the primary has; negative if the standby has more
     * @param doubled the same for log lines that a retry has doubled. They are no difference
     * @param lost some documents that both copies lack. Their records may no longer be recent
     * @param letterOffsets up to where the dead letters were read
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

    /** Empty if the copy has started over since. */
    public Optional<Copy> about(IndexCopy copy, Checkpoint current) {
        return Optional.ofNullable(copies.get(copy.cluster().value()))
                .filter(own -> own.generation() == current.generation());
    }

    /** Which of two results counts. The writer and a command may compare at the same time. */
    Verification merge(Verification next) {
        return Comparator.comparingLong(Verification::fullPasses)
                .thenComparing(Verification::startedAt)
                .compare(next, this) >= 0 ? next : this;
    }
}
