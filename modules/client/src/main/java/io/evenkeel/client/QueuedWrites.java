package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import co.elastic.clients.json.JsonpMapper;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes writes to Kafka, from where Evenkeel's writer applies them to both clusters. Needs kafka-clients on the
 * class path. Thread-safe.
 *
 * <p>
 * A future completes when Kafka has the write, and fails at the deadline. A failed write may still be applied, and is
 * safe to repeat. A call blocks for up to a third of the deadline if the topic is not known yet, or if pending writes
 * fill {@code buffer.memory} (32 MiB).
 */
public final class QueuedWrites implements AutoCloseable {
    /** Elasticsearch's limit. */
    private static final int MAX_ID_BYTES = 512;
    private static final Pattern INDEX = Pattern.compile("[a-z0-9.][a-z0-9._-]*");

    private final KafkaService service;
    private final JsonpMapper mapper;
    private final KafkaProducer<String, byte[]> producer;
    private final Timer stored;
    private final Timer failed;

    /** With a deadline of 30 s, Jackson's default mapper and Micrometer's global registry. */
    public QueuedWrites(KafkaService service) {
        this(service, Duration.ofSeconds(30), new JacksonJsonpMapper(), Metrics.globalRegistry);
    }

    public QueuedWrites(KafkaService service, Duration deadline, JsonpMapper mapper, MeterRegistry registry) {
        if (deadline.toSeconds() < 1) {
            throw new IllegalArgumentException("deadline must be at least 1 s, was " + deadline);
        }
        this.service = service;
        this.mapper = mapper;
        stored = ClientMeters.timer(registry, "queued.writes", service.name(), "ok");
        failed = ClientMeters.timer(registry, "queued.writes", service.name(), "error");
        int third = Math.toIntExact(deadline.toMillis() / 3);
        var properties = new HashMap<String, Object>(service.properties());
        // The writes to one document stay in order only if all producers choose the same partition for it.
        properties.remove("partitioner.class");
        properties.putAll(Map.of("partitioner.ignore.keys", false, "acks", "all", "enable.idempotence", true,
                "max.block.ms", third, "request.timeout.ms", third, "delivery.timeout.ms", 2 * third));
        producer = new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer());
    }

    /**
     * Creates or replaces a whole document.
     *
     * @throws IllegalArgumentException if the index or the id is invalid, or the document is no JSON object
     */
    public CompletableFuture<@Nullable Void> index(String index, String id, Object document) {
        var json = new ByteArrayOutputStream();
        try (var generator = mapper.jsonProvider().createGenerator(json)) {
            mapper.serialize(requireNonNull(document, "document"), generator);
        }
        byte[] value = json.toByteArray();
        if (value.length == 0 || value[0] != '{') {
            throw new IllegalArgumentException(
                    "document must map to a JSON object, was a " + document.getClass().getName());
        }
        return publish(index, id, value);
    }

    /** Deletes a document if it exists. */
    public CompletableFuture<@Nullable Void> delete(String index, String id) {
        return publish(index, id, null);
    }

    private CompletableFuture<@Nullable Void> publish(String index, String id, byte @Nullable [] value) {
        if (!INDEX.matcher(index).matches()) {
            throw new IllegalArgumentException("index must match " + INDEX + ", was " + index);
        }
        int idBytes = id.getBytes(UTF_8).length;
        if (idBytes < 1 || idBytes > MAX_ID_BYTES) {
            throw new IllegalArgumentException("id must have 1 to " + MAX_ID_BYTES + " bytes, had " + idBytes);
        }
        var result = new CompletableFuture<@Nullable Void>();
        var sample = Timer.start();
        var unused = producer.send(new ProducerRecord<>(service.writesTopic(index), id, value), (metadata, error) -> {
            if (error == null) {
                sample.stop(stored);
                result.complete(null);
            } else {
                sample.stop(failed);
                result.completeExceptionally(error);
            }
        });
        return result;
    }

    /** Waits until each pending write is stored or has reached its deadline. */
    @Override
    public void close() {
        producer.close();
    }
}
