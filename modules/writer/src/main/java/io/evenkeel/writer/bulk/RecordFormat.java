package io.evenkeel.writer.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.writer.QueuedIndex;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * Validates Kafka records and converts them to writes. Records must be validated before they are sent, because one
 * malformed line can fail a whole bulk request or inject actions into it.
 */
public record RecordFormat(QueuedIndex index) {

    /** Elasticsearch's limit for document IDs. */
    private static final int MAX_ID_BYTES = 512;
    /** Matches keys that a Kafka Connect converter has encoded: Avro, a JSON string or object, or a struct as text. */
    private static final Pattern ENCODED_KEY = Pattern.compile("(?s)\\x00.*|\".*\"|(\\{\\s*\"|Struct\\{).*}");
    private static final Set<String> CONNECT_ENVELOPE = Set.of("schema", "payload");
    private static final Set<String> DEBEZIUM_ENVELOPE = Set.of("after", "op", "source");
    private static final Set<String> OTLP_BATCHES = Set.of("resourceLogs", "resourceMetrics", "resourceSpans");
    private static final String BEATS_METADATA = "@metadata";
    private static final Pattern APPENDED_ID = Pattern.compile("\\d+-\\d+-\\d+");
    private static final JsonFactory UTF_8_JSON =
            JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build();

    /** Returns the document ID: the record key, or {@code epoch-partition-offset} in append mode. */
    public String id(ConsumerRecord<byte[], byte[]> record) {
        if (index.appends()) {
            return index.epoch() + "-" + record.partition() + "-" + record.offset();
        }
        return record.key() == null ? "" : new String(record.key(), UTF_8);
    }

    /** Returns whether the ID is that of an appended record. A log line with another ID has bypassed the queue. */
    public static boolean isAppendedId(String id) {
        return APPENDED_ID.matcher(id).matches();
    }

    /** Returns the partition to which Java's default partitioner sends the records of this document. */
    public int partitionOf(String id) {
        return Utils.toPositive(Utils.murmur2(id.getBytes(UTF_8))) % index.topic().partitions();
    }

    /**
     * Returns whether a record is in the wrong partition. Offsets order a document's writes only within one partition.
     */
    public boolean isMisplaced(String id, int partition) {
        return !index.appends() && partition != partitionOf(id);
    }

    /** Returns why the writer must not send the record and how its producer can fix that, or empty if it is valid. */
    public Optional<String> findDefect(ConsumerRecord<byte[], byte[]> record) {
        return whyMalformed(record).or(() -> Optional.of(id(record))
                .filter(id -> isMisplaced(id, record.partition()))
                .map(id -> "the key belongs in partition " + partitionOf(id)
                        + ". Use Java's default partitioner, or partitioner=murmur2_random with librdkafka"));
    }

    /** Returns why the key or value is malformed, without checking the partition. */
    public Optional<String> whyMalformed(ConsumerRecord<byte[], byte[]> record) {
        if (index.appends()) {
            var fields = Optional.ofNullable(record.value()).flatMap(RecordFormat::fieldsOf);
            return fields.isPresent()
                    ? whyNoLogLine(fields.get())
                    : Optional.of("the value must be exactly one JSON object in UTF-8");
        }
        return whyNoId(record.key() == null ? new byte[0] : record.key())
                .or(() -> Optional.ofNullable(record.value()).flatMap(RecordFormat::whyNoDocument));
    }

    private static Optional<String> whyNoLogLine(Set<String> fields) {
        if (fields.contains(BEATS_METADATA + ".pipeline")) {
            return Optional.of("the line names an ingest pipeline in @metadata, which the writer does not run. "
                    + "Remove it in the shipper, and set index.default_pipeline instead");
        }
        return Collections.disjoint(fields, OTLP_BATCHES)
                ? Optional.empty()
                : Optional.of("the value is an OTLP batch. Let the shipper send each line as a JSON object of its own");
    }

    private static Optional<String> whyNoId(byte[] key) {
        if (key.length == 0 || key.length > MAX_ID_BYTES) {
            return Optional.of("the key must be the document id, 1 to 512 bytes, but has " + key.length
                    + (key.length == 0 ? ". For logs, set mode: append" : ""));
        }
        String id = new String(key, UTF_8);
        if (!Arrays.equals(key, id.getBytes(UTF_8)) || ENCODED_KEY.matcher(id).matches()) {
            return Optional
                    .of("the key must be the plain document id in UTF-8, not JSON or Avro. Use a string serializer");
        }
        return Optional.empty();
    }

    private static Optional<String> whyNoDocument(byte[] value) {
        var fields = fieldsOf(value);
        if (fields.isEmpty()) {
            return Optional.of("the value must be exactly one JSON object in UTF-8, or null to delete the document");
        }
        return fields.filter(names -> names.equals(CONNECT_ENVELOPE) || names.containsAll(DEBEZIUM_ENVELOPE))
                .map(_ -> "the value is an envelope, not the document. Set schemas.enable=false, and use ExtractNewRecordState with Debezium");
    }

    /**
     * Returns the top-level field names of a record value, and those in its {@code @metadata}. Empty unless the value
     * is exactly one JSON object.
     */
    private static Optional<Set<String>> fieldsOf(byte[] value) {
        try (var parser = UTF_8_JSON.createParser(value)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            var fields = new HashSet<String>();
            readFields(parser, "", fields);
            return parser.nextToken() == null ? Optional.of(fields) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void readFields(JsonParser parser, String prefix, Set<String> fields) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = prefix + parser.currentName();
            fields.add(name);
            if (parser.nextToken() == JsonToken.START_OBJECT && name.equals(BEATS_METADATA)) {
                readFields(parser, name + ".", fields);
            } else {
                parser.skipChildren();
            }
        }
    }

    /** Converts a record to a write. The record must have passed {@link #findDefect}. */
    public Write write(ConsumerRecord<byte[], byte[]> record) {
        return new Write(id(record), record.value(), index.version(record.offset()));
    }
}
