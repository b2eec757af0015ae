package io.evenkeel.events.testing;

import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.LabProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * A registry, topics on the broker that all tests share, and clients for them: what a test of the parts around Kafka
 * needs.
 */
public final class RealParts implements AutoCloseable {

    private final LabProcesses processes;
    private final @Nullable KafkaBroker broker;
    private final Set<String> created = new HashSet<>();
    private final SchemaRegistry registry;
    private final KafkaSettings kafka;
    private final EventSerdes serdes;
    private final EventPublisher publisher;

    private RealParts(Path directory, boolean isBrokerShared) {
        processes = LabProcesses.over(directory);
        broker = isBrokerShared ? null : new KafkaBroker(processes);
        if (broker != null) {
            broker.start();
        }
        registry = new SchemaRegistry(directory.resolve("registry.json"));
        registry.start();
        kafka = new KafkaSettings(Map.of("bootstrap.servers",
                broker == null ? SharedKafka.bootstrapServers() : broker.bootstrapServers()));
        serdes = new EventSerdes(
                Map.of("schema.registry.url", registry.url().toString(), "auto.register.schemas", "true"));
        publisher = new EventPublisher(kafka, "test", serdes.serializer());
    }

    /** The directory is gone afterwards. */
    public static RealParts start(Path directory) {
        return new RealParts(directory, true);
    }

    /** With a broker of its own, for a test that kills it. It takes about 4 s longer. */
    public static RealParts startWithBroker(Path directory) {
        return new RealParts(directory, false);
    }

    /** The broker of {@link #startWithBroker}. */
    public KafkaBroker broker() {
        return Objects.requireNonNull(broker);
    }

    public KafkaSettings kafka() {
        return kafka;
    }

    public EventSerdes serdes() {
        return serdes;
    }

    public EventPublisher publisher() {
        return publisher;
    }

    /** {@link #close} deletes them. */
    public void createTopics(Collection<TopicSpec<?>> topics) throws InterruptedException {
        topics.forEach(topic -> created.add(topic.name()));
        try (var admin = Admin.create(kafka.admin("test"))) {
            TopicBootstrap.ensure(admin, topics, (short) 1);
        }
    }

    /** Owns what a test starts besides. */
    public LabProcesses processes() {
        return processes;
    }

    public SchemaRegistry registry() {
        return registry;
    }

    /** Returns when the broker has it. */
    public <V> void send(TopicSpec<V> topic, V event) throws Exception {
        publisher.send(topic, event).toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** All that is committed at this moment, partition by partition. */
    public List<ConsumerRecord<byte[], byte[]>> read(TopicSpec<?> topic) {
        var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        try (var reader =
                new KafkaConsumer<>(kafka.reader("reader"), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = reader.partitionsFor(topic.name())
                    .stream()
                    .map(info -> new TopicPartition(topic.name(), info.partition()))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            var ends = reader.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
                reader.poll(Duration.ofMillis(100)).forEach(found::add);
            }
        }
        return found;
    }

    @Override
    public void close() {
        publisher.close();
        serdes.close();
        registry.close();
        processes.close();
        if (broker == null) {
            SharedKafka.delete(created::contains);
        }
    }
}
