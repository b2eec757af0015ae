package io.evenkeel.writer.checkpoint;

import static java.util.Objects.requireNonNull;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.writer.QueuedCopy;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a topic of queued writes, and the commits of one consumer group. All lists are indexed by partition.
 *
 * @param id the topic ID, which changes when the topic is recreated
 * @param starts the oldest offsets that are still retained
 */
public record TopicState(String id, List<Long> starts, Map<Integer, OffsetAndMetadata> committed, List<Long> ends) {

    static TopicState read(Admin admin, QueuedCopy copy) throws InterruptedException {
        String name = copy.index().topic().name();
        var topic = requireNonNull(KafkaFailures.await(admin.describeTopics(List.of(name)).allTopicNames()).get(name));
        var partitions = IntStream.range(0, topic.partitions().size())
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
        // Start offsets, commits and end offsets only grow. Reading them in this order ensures that the commits of a
        // healthy group are always between the start and the end.
        var starts = offsets(admin, partitions, OffsetSpec.earliest());
        var commits = KafkaFailures.await(admin.listConsumerGroupOffsets(copy.group()).partitionsToOffsetAndMetadata());
        var ends = offsets(admin, partitions, OffsetSpec.latest());
        var committed = new HashMap<Integer, OffsetAndMetadata>();
        for (var partition : partitions) {
            var commit = commits.get(partition);
            if (commit != null) {
                committed.put(partition.partition(), commit);
            }
        }
        return new TopicState(topic.topicId().toString(), starts, committed, ends);
    }

    static List<Long> readEnds(Admin admin, TopicSpec<?> topic) throws InterruptedException {
        var partitions = IntStream.range(0, topic.partitions())
                .mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
        return offsets(admin, partitions, OffsetSpec.latest());
    }

    private static List<Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which)
            throws InterruptedException {
        var request = partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> which));
        var found = KafkaFailures.await(admin.listOffsets(request).all());
        return partitions.stream().map(partition -> requireNonNull(found.get(partition)).offset()).toList();
    }

    public int partitions() {
        return ends.size();
    }

    /** Returns offset 0 for each partition. */
    public List<Long> origin() {
        return Collections.nCopies(partitions(), 0L);
    }

    /** The next offset to apply in each partition. */
    public List<Long> reached(@Nullable Checkpoint last) {
        if (last != null && last.topicId().equals(id)) {
            return padded(last.advance(this).offsets());
        }
        return origin();
    }

    /** Extends a list of offsets with 0 for each partition that was added later. */
    public List<Long> padded(List<Long> offsets) {
        return Stream.concat(offsets.stream(), origin().stream()).limit(partitions()).toList();
    }

    /** Combines two lists of offsets partition by partition, for example with {@code Math::min}. */
    public static List<Long> combine(List<Long> left, List<Long> right, BinaryOperator<Long> choice) {
        return IntStream.range(0, Math.min(left.size(), right.size()))
                .mapToObj(partition -> choice.apply(left.get(partition), right.get(partition)))
                .toList();
    }

    /** How many records follow these offsets. */
    public long lag(List<Long> offsets) {
        return distance(offsets, ends);
    }

    /**
     * Returns how many records at or after these offsets Kafka has already deleted, and which can therefore no longer
     * be applied.
     */
    public long gap(List<Long> offsets) {
        return distance(offsets, starts);
    }

    /** Returns how many records below these offsets have been lost because the log was truncated. */
    long truncated(List<Long> offsets) {
        return distance(ends, offsets);
    }

    /** Returns the number of records between two lists of offsets, summed over all partitions. */
    public static long distance(List<Long> from, List<Long> to) {
        return IntStream.range(0, Math.min(from.size(), to.size()))
                .mapToLong(partition -> Math.max(0, to.get(partition) - from.get(partition)))
                .sum();
    }
}
