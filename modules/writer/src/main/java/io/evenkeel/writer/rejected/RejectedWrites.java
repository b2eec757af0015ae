package io.evenkeel.writer.rejected;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/** Stores rejected writes in the dead-letter topic, and reads them back. */
public record RejectedWrites(WriterClients clients) {

    /** Header with the id of the cluster that lacks the write. */
    public static final String CLUSTER = "evenkeel.dead-letter.cluster";
    /**
     * How many bytes of an oversized record key are kept. It is one more than the longest document ID, so that a
     * truncated key is still recognized as too long.
     */
    private static final int KEPT_KEY_BYTES = 513;

    /**
     * A dead letter without its document.
     *
     * @param position the position of the original record
     */
    public record Letter(QueuedCopy copy, String id, RecordPosition position, String reason, boolean isMalformed,
            Instant storedAt) {}

    @FunctionalInterface
    public interface Visitor<E extends Exception> {
        void visit(Letter letter) throws E, InterruptedException;
    }

    /** Stores the rejected records as dead letters, and waits until Kafka has acknowledged them. */
    public void store(QueuedCopy copy, List<Rejection> rejections) throws InterruptedException {
        try {
            clients.sender().send(rejections.stream().map(rejection -> whole(copy, rejection)).toList());
        } catch (RecordTooLargeException _) {
            for (var rejection : rejections) {
                storeAlone(copy, rejection);
            }
        }
    }

    private void storeAlone(QueuedCopy copy, Rejection rejection) throws InterruptedException {
        try {
            clients.sender().send(List.of(whole(copy, rejection)));
        } catch (RecordTooLargeException _) {
            var empty = new ProducerRecord<>(topic().name(), shortened(rejection.record().key()), new byte[0]);
            describe(empty, copy, rejection);
            empty.headers().add(DeadLetters.TRUNCATED, "true".getBytes(UTF_8));
            clients.sender().send(List.of(empty));
        }
    }

    private static byte[] shortened(byte @Nullable [] key) {
        return key == null ? new byte[0] : Arrays.copyOf(key, Math.min(key.length, KEPT_KEY_BYTES));
    }

    private ProducerRecord<byte[], byte[]> whole(QueuedCopy copy, Rejection rejection) {
        var record = rejection.record();
        var letter = new ProducerRecord<>(topic().name(), null, record.key(), record.value(), record.headers());
        describe(letter, copy, rejection);
        return letter;
    }

    private static void describe(ProducerRecord<byte[], byte[]> letter, QueuedCopy copy, Rejection rejection) {
        var record = rejection.record();
        var reason =
                new RecordFormat(copy.index()).whyMalformed(record).isPresent() ? Reason.BAD_BODY : Reason.REJECTED;
        Map.<String, Object>of(CLUSTER, copy.cluster().value(), DeadLetters.TOPIC, record.topic(),
                DeadLetters.PARTITION, record.partition(), DeadLetters.OFFSET, record.offset(), DeadLetters.TIMESTAMP,
                record.timestamp(), DeadLetters.REASON, reason, DeadLetters.CAUSE, rejection.reason())
                .forEach((name, value) -> letter.headers().remove(name).add(name, value.toString().getBytes(UTF_8)));
    }

    /** Returns the offsets from which {@link #read} finds all dead letters that Kafka still retains. */
    public List<Long> origin() {
        return Collections.nCopies(topic().partitions(), 0L);
    }

    /**
     * Reads the dead-letter topic from these offsets to its current end, and returns the end offsets. A retry may have
     * stored a dead letter twice.
     */
    public <E extends Exception> List<Long> read(List<Long> offsets, Visitor<E> visitor)
            throws E, InterruptedException {
        var copies = clients.settings().copies();
        return clients.scan(topic()).<E>read(offsets, clients.readEnds(topic()), record -> {
            for (var letter : parse(copies, record)) {
                visitor.visit(letter);
            }
            return true;
        });
    }

    /** Like {@link #read}, but stops in each partition at the first dead letter for which the visitor returns false. */
    public List<Long> readWhile(List<Long> offsets, Predicate<Letter> visitor) throws InterruptedException {
        var copies = clients.settings().copies();
        return clients.scan(topic())
                .read(offsets, clients.readEnds(topic()), record -> parse(copies, record).stream().allMatch(visitor));
    }

    /** Parses a dead letter. Returns an empty list if it belongs to none of these copies. */
    private static List<Letter> parse(List<QueuedCopy> copies, ConsumerRecord<byte[], byte[]> letter) {
        String cluster = header(letter, CLUSTER);
        String topic = header(letter, DeadLetters.TOPIC);
        return copies.stream()
                .filter(copy -> cluster.equals(copy.cluster().value()) && topic.equals(copy.index().topic().name()))
                .map(copy -> parse(copy, letter))
                .toList();
    }

    /** How many dead letters each copy has had since this time. Copies without any are left out. */
    public Map<QueuedCopy, Long> countSince(Instant time) throws InterruptedException {
        var counts = new LinkedHashMap<QueuedCopy, Long>();
        read(origin(), letter -> {
            if (letter.storedAt().isAfter(time)) {
                counts.merge(letter.copy(), 1L, Long::sum);
            }
        });
        return counts;
    }

    private static Letter parse(QueuedCopy copy, ConsumerRecord<byte[], byte[]> letter) {
        var position = new RecordPosition(Integer.parseInt(header(letter, DeadLetters.PARTITION)),
                Long.parseLong(header(letter, DeadLetters.OFFSET)),
                Long.parseLong(header(letter, DeadLetters.TIMESTAMP)));
        var original = new ConsumerRecord<>(copy.index().topic().name(), position.partition(), position.offset(),
                shortened(letter.key()), letter.value());
        return new Letter(copy, new RecordFormat(copy.index()).id(original), position,
                header(letter, DeadLetters.CAUSE), header(letter, DeadLetters.REASON).equals(Reason.BAD_BODY.name()),
                Instant.ofEpochMilli(letter.timestamp()));
    }

    /** Empty if the dead letter has no such header. */
    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        var header = letter.headers().lastHeader(name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    private TopicSpec<byte[]> topic() {
        return clients.settings().topics().deadLetters();
    }
}
