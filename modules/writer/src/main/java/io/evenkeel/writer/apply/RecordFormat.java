package io.evenkeel.writer.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;

/** Checks a record before it is sent, because one bad line fails a whole bulk request, or adds actions to it. */
final class RecordFormat {

    /** The limit of Elasticsearch. */
    private static final int MAX_ID_BYTES = 512;
    private static final JsonFactory UTF_8_JSON =
            JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build();

    private RecordFormat() {}

    /** What is wrong with the record, and how its producer can fix that. */
    static Optional<String> findDefect(ConsumerRecord<byte[], byte[]> record, int partitions) {
        byte[] key = record.key() == null ? new byte[0] : record.key();
        if (key.length == 0 || key.length > MAX_ID_BYTES) {
            return Optional.of("the key must be the document id, 1 to 512 bytes, but has " + key.length);
        }
        if (!Arrays.equals(key, new String(key, UTF_8).getBytes(UTF_8))) {
            return Optional.of("the key must be the document id in UTF-8. Use a string serializer");
        }
        // Offsets order the writes of a document only if all of them are in one partition.
        int expected = Utils.toPositive(Utils.murmur2(key)) % partitions;
        if (record.partition() != expected) {
            return Optional.of("the key belongs in partition " + expected
                    + ". Use Java's default partitioner, or partitioner=murmur2_random with librdkafka");
        }
        if (record.value() != null && !isOneObject(record.value())) {
            return Optional.of("the value must be exactly one JSON object in UTF-8, or null to delete the document");
        }
        return Optional.empty();
    }

    private static boolean isOneObject(byte[] value) {
        try (var parser = UTF_8_JSON.createParser(value)) {
            return parser.nextToken() == JsonToken.START_OBJECT && parser.skipChildren().nextToken() == null;
        } catch (IOException _) {
            return false;
        }
    }
}
