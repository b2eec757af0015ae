package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.TopicContents;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.bulk.BulkTarget;
import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.TopicScan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A member of a copy's consumer group, together with the records that it has fetched but not yet finished. It never
 * commits past an unfinished record. Not thread-safe.
 */
final class GroupMember implements ConsumerRebalanceListener, AutoCloseable {

    /** The size limit of a Kafka fetch, in compressed bytes. Kafka still returns a single batch that exceeds it. */
    private static final int FETCH_BYTES = 1 << 20;
    /** How long a commit proves that this member owns its partitions: a third of the session timeout. */
    private static final Duration OWNERSHIP_LASTS = Duration.ofSeconds(2);

    private final Consumer<byte[], byte[]> consumer;
    private final Checkpoint start;
    private final List<ConsumerRecord<byte[], byte[]>> pending = new ArrayList<>();
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private Deadline ownership = Deadline.after(Duration.ZERO);
    private boolean hasJoined;

    GroupMember(KafkaSettings kafka, QueuedCopy copy, Checkpoint start) {
        this.start = start;
        var properties = kafka.consumer(copy.group(), copy.group());
        properties.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        properties.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        properties.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, TopicScan.RECORDS_PER_POLL);
        properties.putIfAbsent(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
        properties.putIfAbsent(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 15_000);
        consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(copy.index().topic().name()), this);
    }

    Checkpoint start() {
        return start;
    }

    /** Returns the unfinished records in order. Fetches more only when there are none. */
    List<ConsumerRecord<byte[], byte[]>> poll(Duration timeout) {
        if (pending.isEmpty()) {
            consumer.resume(consumer.paused());
            fill(timeout);
        } else {
            idle(Duration.ZERO);
        }
        return List.copyOf(pending);
    }

    /** Polls the available records until their uncompressed size fills a bulk request. */
    private void fill(Duration timeout) {
        long bytes = 0;
        for (var wait = timeout; !BulkTarget.isFull(pending.size(), bytes); wait = Duration.ZERO) {
            var records = consumer.poll(wait);
            if (records.isEmpty()) {
                return;
            }
            for (var record : records) {
                pending.add(record);
                bytes += TopicContents.size(record.key(), record.value(), record.headers());
            }
        }
    }

    /** Waits without leaving the group. Returns early if a newly assigned partition has records. */
    void idle(Duration time) {
        consumer.pause(consumer.assignment());
        consumer.poll(time).forEach(pending::add);
    }

    /** Marks the first pending records as finished, and commits. With 0, it only commits past transaction markers. */
    void finish(int records) {
        pending.subList(0, records).clear();
        if (!positions().equals(committed)) {
            commit();
        }
    }

    /**
     * Throws if another member has taken over the partitions. It checks by committing, because after a pause of the
     * process {@code poll} may not know about the takeover yet, but Kafka rejects the commit.
     */
    void confirmOwnership() {
        if (ownership.hasPassed()) {
            commit();
        }
    }

    private void commit() {
        var positions = positions();
        var renewed = Deadline.after(OWNERSHIP_LASTS);
        consumer.commitSync(positions);
        committed = positions;
        ownership = renewed;
    }

    private Map<TopicPartition, OffsetAndMetadata> positions() {
        var unfinished = new HashMap<Integer, Long>();
        pending.forEach(record -> unfinished.putIfAbsent(record.partition(), record.offset()));
        return consumer.assignment()
                .stream()
                .collect(Collectors.toMap(partition -> partition, partition -> start
                        .commitAt(unfinished.getOrDefault(partition.partition(), consumer.position(partition)))));
    }

    /** Returns the first unfinished offset for each assigned partition, and the given offset for the others. */
    List<Long> unfinishedOr(List<Long> offsets) {
        var all = new ArrayList<>(offsets);
        positions().forEach((partition, position) -> all.set(partition.partition(), position.offset()));
        return all;
    }

    boolean isCaughtUp() {
        return hasJoined && pending.isEmpty()
                && consumer.assignment().stream().allMatch(partition -> consumer.currentLag(partition).orElse(1) <= 0);
    }

    /** Returns whether partition 0 is assigned to this member, which is true for one member of the group. */
    boolean ownsFirstPartition() {
        return consumer.assignment().stream().anyMatch(partition -> partition.partition() == 0);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        var commits = consumer.committed(Set.copyOf(partitions));
        for (var partition : partitions) {
            if (partition.partition() >= start.offsets().size()) {
                throw new KafkaException("topic " + partition.topic() + " has new partitions");
            }
            consumer.seek(partition, start.resumeAt(partition.partition(), commits.get(partition)));
        }
        committed = Map.of();
        hasJoined = true;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        pending.removeIf(record -> partitions.contains(new TopicPartition(record.topic(), record.partition())));
        hasJoined = false;
    }

    @Override
    public void close() {
        KafkaClients.leave(consumer);
    }
}
