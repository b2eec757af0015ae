package io.evenkeel.writer.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.RecordSender;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The writer's records in the topic of dead letters. */
public record RejectedWrites(WriterSettings settings) {

    /** Header with the id of the cluster that lacks the write. */
    public static final String CLUSTER = "evenkeel.dead-letter.cluster";
    /** Header of a dead letter that was too large for Kafka. Key and value are only in the original record. */
    public static final String TRUNCATED = "evenkeel.dead-letter.truncated";

    /** The dead letters of one copy. */
    public record Summary(long count, String example) {}

    /** Returns when Kafka has them. */
    void store(RecordSender sender, IndexCopy copy, List<Batch.Rejection> rejections) throws InterruptedException {
        try {
            sender.send(rejections.stream().map(rejection -> letter(copy, rejection)).toList());
        } catch (RecordTooLargeException _) {
            for (var rejection : rejections) {
                storeAlone(sender, copy, rejection);
            }
        }
    }

    private void storeAlone(RecordSender sender, IndexCopy copy, Batch.Rejection rejection)
            throws InterruptedException {
        try {
            sender.send(List.of(letter(copy, rejection)));
        } catch (RecordTooLargeException _) {
            var empty = new ProducerRecord<byte[], byte[]>(topic().name(), new byte[0]);
            describe(empty, copy, rejection);
            empty.headers().add(TRUNCATED, "true".getBytes(UTF_8));
            sender.send(List.of(empty));
        }
    }

    private ProducerRecord<byte[], byte[]> letter(IndexCopy copy, Batch.Rejection rejection) {
        var record = rejection.record();
        var letter = new ProducerRecord<>(topic().name(), null, record.key(), record.value(), record.headers());
        describe(letter, copy, rejection);
        return letter;
    }

    private static void describe(ProducerRecord<byte[], byte[]> letter, IndexCopy copy, Batch.Rejection rejection) {
        var record = rejection.record();
        Map.<String, Object>of(CLUSTER, copy.cluster().value(), DeadLetters.TOPIC, record.topic(),
                DeadLetters.PARTITION, record.partition(), DeadLetters.OFFSET, record.offset(), DeadLetters.TIMESTAMP,
                record.timestamp(), DeadLetters.REASON, UndecodableEventException.Reason.REJECTED, DeadLetters.CAUSE,
                rejection.reason())
                .forEach((name, value) -> letter.headers().remove(name).add(name, value.toString().getBytes(UTF_8)));
    }

    /** Reads all dead letters that Kafka still has. Copies without any are left out. */
    public Map<IndexCopy, Summary> summarize() {
        var summaries = new HashMap<IndexCopy, Summary>();
        var copies = settings.copies();
        var partitions = IntStream.range(0, topic().partitions())
                .mapToObj(number -> new TopicPartition(topic().name(), number))
                .toList();
        try (var reader = new KafkaConsumer<>(settings.kafka().reader("evenkeel-dead-letters"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            reader.assign(partitions);
            var ends = reader.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
                for (var letter : reader.poll(Duration.ofMillis(200))) {
                    var one = new Summary(1, header(letter, DeadLetters.CAUSE));
                    copies.stream()
                            .filter(copy -> isAbout(letter, copy))
                            .forEach(copy -> summaries.merge(copy, one,
                                    (sum, next) -> new Summary(sum.count() + 1, next.example())));
                }
            }
        }
        return summaries;
    }

    /** Whether our writer has stored this dead letter for this copy. */
    public static boolean isAbout(ConsumerRecord<byte[], byte[]> letter, IndexCopy copy) {
        return header(letter, CLUSTER).equals(copy.cluster().value())
                && header(letter, DeadLetters.TOPIC).equals(copy.index().topic().name());
    }

    /** Empty if the dead letter has no such header. */
    public static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        var header = letter.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    private TopicSpec<byte[]> topic() {
        return settings.topics().deadLetters();
    }
}
