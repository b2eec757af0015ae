package io.evenkeel.events.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.events.TopicContents;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Makes dead letters: the record as it was received, with headers that say where it came from and what is wrong.
 *
 * @param topic for dead letters
 */
public record DeadLetters(TopicSpec<byte[]> topic) {

    public static final String TOPIC = "evenkeel.dead-letter.topic";
    public static final String PARTITION = "evenkeel.dead-letter.partition";
    public static final String OFFSET = "evenkeel.dead-letter.offset";
    /** Append time of the original record, in milliseconds since 1970. */
    public static final String TIMESTAMP = "evenkeel.dead-letter.timestamp";
    /** A name of {@link UndecodableEventException.Reason}, or {@value #RULE_ERROR}. */
    public static final String REASON = "evenkeel.dead-letter.reason";
    /** The exception, at most 1,000 characters. */
    public static final String CAUSE = "evenkeel.dead-letter.cause";

    /** The record is readable, but a rule threw an exception. */
    public static final String RULE_ERROR = "RULE_ERROR";

    /**
     * The record was too large to copy. The dead letter has the start of its key and value, and none of its headers.
     */
    public static final String TRUNCATED = "evenkeel.dead-letter.truncated";

    private static final int LONGEST_CAUSE = 1_000;
    private static final int KEPT_BYTES = 10_000;

    /** The dead letter of a record. Keeps the record's own headers. */
    public ProducerRecord<byte[], byte[]> of(ConsumerRecord<byte[], byte[]> received, Throwable cause) {
        var headers = new RecordHeaders(received.headers());
        describe(headers, received.topic(), received.partition(), received.offset(), received.timestamp(), cause);
        return fitted(new ProducerRecord<>(topic.name(), null, received.key(), received.value(), headers));
    }

    /** Shortens a dead letter that Kafka would refuse. Its record may have fitted only because it was compressed. */
    public static ProducerRecord<byte[], byte[]> fitted(ProducerRecord<byte[], byte[]> letter) {
        if (TopicContents.size(letter.key(), letter.value(), letter.headers()) <= TopicContents.MAX_BYTES) {
            return letter;
        }
        var headers = new RecordHeaders();
        List.of(TOPIC, PARTITION, OFFSET, TIMESTAMP, REASON, CAUSE)
                .forEach(name -> headers.add(letter.headers().lastHeader(name)));
        put(headers, TRUNCATED, "true");
        return new ProducerRecord<>(letter.topic(), null, letter.timestamp(), start(letter.key()),
                start(letter.value()), headers);
    }

    private static byte @Nullable [] start(byte @Nullable [] bytes) {
        return bytes == null ? null : Arrays.copyOf(bytes, Math.min(bytes.length, KEPT_BYTES));
    }

    /** Sets the six headers. Replaces those of an earlier dead letter of the same record. */
    public static void describe(Headers headers, String topic, int partition, long offset, long timestamp,
            Throwable cause) {
        put(headers, TOPIC, topic);
        put(headers, PARTITION, Integer.toString(partition));
        put(headers, OFFSET, Long.toString(offset));
        put(headers, TIMESTAMP, Long.toString(timestamp));
        put(headers, REASON, reason(cause));
        put(headers, CAUSE, cause(cause));
    }

    /** The value of the header {@value #CAUSE}. */
    public static String cause(Throwable cause) {
        String text = cause.toString();
        return text.length() > LONGEST_CAUSE ? text.substring(0, LONGEST_CAUSE) : text;
    }

    /** The value of the header {@value #REASON}. */
    public static String reason(Throwable cause) {
        return cause instanceof UndecodableEventException poison ? poison.reason().name() : RULE_ERROR;
    }

    private static void put(Headers headers, String name, String value) {
        headers.remove(name);
        headers.add(name, value.getBytes(UTF_8));
    }
}
