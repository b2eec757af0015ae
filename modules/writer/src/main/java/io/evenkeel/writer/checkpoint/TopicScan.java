package io.evenkeel.writer.checkpoint;

import io.evenkeel.events.kafka.KafkaSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a part of a topic once, without a consumer group.
 *
 * @param readsUncommitted whether it also sees the records of transactions that are open or aborted
 */
public record TopicScan(KafkaSettings kafka, String topic, boolean readsUncommitted) {

    /** Kafka limits only the compressed size of a fetch. A poll unpacks this many records, however large they are. */
    public static final int RECORDS_PER_POLL = 8;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration PROGRESS_WITHIN = Duration.ofSeconds(10);

    @FunctionalInterface
    public interface Visitor<E extends Exception> {
        /** Returns whether to continue in this partition. */
        boolean visit(ConsumerRecord<byte[], byte[]> record) throws E, InterruptedException;
    }

    public TopicScan uncommitted() {
        return new TopicScan(kafka, topic, true);
    }

    /**
     * Reads one partition after the other. It skips markers of transactions and aborted records, and an open
     * transaction ends the partition.
     *
     * @param ends exclusive. No consumer is opened if no offset is below them
     * @return by partition, the offset where it stopped
     * @throws KafkaException if Kafka does not answer
     */
    public <E extends Exception> List<Long> read(List<Long> offsets, List<Long> ends, Visitor<E> visitor)
            throws E, InterruptedException {
        var reached = new ArrayList<>(offsets);
        var behind = IntStream.range(0, Math.min(offsets.size(), ends.size()))
                .filter(number -> offsets.get(number) < ends.get(number))
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        if (behind.isEmpty()) {
            return reached;
        }
        var properties = kafka.reader("evenkeel-queue-scan");
        if (readsUncommitted) {
            properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, IsolationLevel.READ_UNCOMMITTED.toString());
        }
        properties.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10);
        properties.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 256 << 10);
        properties.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_PER_POLL);
        try (var consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            for (var stable : consumer.endOffsets(behind, PROGRESS_WITHIN).entrySet()) {
                int number = stable.getKey().partition();
                consumer.assign(List.of(stable.getKey()));
                consumer.seek(stable.getKey(), offsets.get(number));
                reached.set(number,
                        read(consumer, stable.getKey(), Math.min(stable.getValue(), ends.get(number)), visitor));
            }
        }
        return reached;
    }

    private <E extends Exception> long read(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long end,
            Visitor<E> visitor) throws E, InterruptedException {
        long progressedAt = System.nanoTime();
        while (consumer.position(partition, PROGRESS_WITHIN) < end) {
            for (var record : consumer.poll(POLL)) {
                if (record.offset() >= end || !visitor.visit(record)) {
                    return record.offset();
                }
                progressedAt = System.nanoTime();
            }
            if (System.nanoTime() - progressedAt > PROGRESS_WITHIN.toNanos()) {
                throw new TimeoutException("topic " + topic + " was not read to its end");
            }
        }
        return consumer.position(partition, PROGRESS_WITHIN);
    }
}
