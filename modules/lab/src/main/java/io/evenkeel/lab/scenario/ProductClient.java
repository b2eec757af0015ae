package io.evenkeel.lab.scenario;

import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import io.evenkeel.client.KafkaService;
import io.evenkeel.client.QueuedWrites;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.LabException;
import io.micrometer.core.instrument.Metrics;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** An application that queues new products with Evenkeel's Java client, and remembers what was acknowledged. */
final class ProductClient implements AutoCloseable {

    private static final String INDEX = Indices.PRODUCTS_INDEX;

    private final KafkaService kafka;
    private final QueuedWrites queue;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    /** Marks the products of this client. */
    private final String mark = "client" + System.nanoTime();

    ProductClient(Lab lab) {
        this(lab, QueuedWrites::new);
    }

    /** @param deadline how long a write waits for Kafka before it fails */
    ProductClient(Lab lab, Duration deadline) {
        this(lab, kafka -> new QueuedWrites(kafka, deadline, new JacksonJsonpMapper(), Metrics.globalRegistry));
    }

    private ProductClient(Lab lab, Function<KafkaService, QueuedWrites> queueFor) {
        kafka = new KafkaService(LabPlan.SERVICE.value(),
                Map.of("bootstrap.servers", lab.addresses().bootstrapServers()));
        queue = queueFor.apply(kafka);
    }

    KafkaService kafka() {
        return kafka;
    }

    /** Returns when Kafka has the write. */
    void write() {
        String id = UUID.randomUUID().toString();
        queue.index(INDEX, id, Map.of("name", mark)).join();
        acknowledged.add(id);
    }

    /** Writes this many products, and then deletes a quarter of all that it has written. */
    void change(int writes) {
        IntStream.range(0, writes).forEach(_ -> write());
        for (String id : List.copyOf(acknowledged).subList(0, acknowledged.size() / 4)) {
            queue.delete(INDEX, id).join();
            acknowledged.remove(id);
        }
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** The ids of this client that a search finds. It does not refresh the index. */
    Set<String> search(URI cluster) {
        var ids = new HashSet<String>();
        var page = Json.tree(Indices.call(cluster, "GET",
                "/" + INDEX + "/_search?size=5000&scroll=10s&_source=false&q=name:" + mark, ""));
        while (!page.at("/hits/hits").isEmpty()) {
            page.at("/hits/hits").forEach(hit -> ids.add(hit.path("_id").asText()));
            page = Json.tree(Indices.call(cluster, "POST", "/_search/scroll?scroll=10s",
                    "{\"scroll_id\": " + page.path("_scroll_id") + "}"));
        }
        return ids;
    }

    /** Whether the cluster has each acknowledged product, and none that was deleted. */
    boolean isApplied(URI cluster) {
        try {
            return search(cluster).equals(acknowledged);
        } catch (LabException failed) {
            // The old cluster of a switch resets its connections, and the caller tries again.
            if (failed.getCause() instanceof IOException) {
                return false;
            }
            throw failed;
        }
    }

    /** Of all producers. A doubled write has one id, so only the topic shows it. */
    long countRecords() {
        String topic = new Topics().writesPrefix() + kafka.name() + "." + INDEX;
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>copyOf(kafka.properties()),
                new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor(topic)
                    .stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            return consumer.endOffsets(partitions).values().stream().mapToLong(Long::longValue).sum();
        }
    }

    @Override
    public void close() {
        queue.close();
    }
}
