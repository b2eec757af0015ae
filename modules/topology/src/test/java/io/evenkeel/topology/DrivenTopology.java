package io.evenkeel.topology;

import io.evenkeel.events.Keys;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.events.signing.Signer;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.position.InputLogs;
import io.evenkeel.topology.run.StreamsSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.test.TestRecord;
import org.jspecify.annotations.Nullable;

/** A topology in a TopologyTestDriver of one partition, with records in the real wire format. */
final class DrivenTopology implements AutoCloseable {

    private final TestRegistry registry;
    private final EventSerdes serdes;
    private final Topology built;
    private final TopologyTestDriver driver;

    DrivenTopology(Path state, Function<EventSerdes, Topology> topology) throws Exception {
        this(state, topology, InputLogs.WITHOUT_BROKER);
    }

    DrivenTopology(Path state, Function<EventSerdes, Topology> topology, InputLogs logs) throws Exception {
        registry = new TestRegistry();
        serdes = registry.serdes();
        var settings = new StreamsSettings("test", state.toString(), 1, Map.of("bootstrap.servers", "unused:1"),
                Samples.TOPICS.deadLetters(), TopologyMeters.unread());
        var properties = settings.properties();
        properties.put(InputLogs.SETTING, logs);
        built = topology.apply(serdes);
        driver = new TopologyTestDriver(built, properties);
    }

    TestRegistry registry() {
        return registry;
    }

    List<TopicSpec<?>> inputs() {
        return SourceTopics.of(built, Samples.TOPICS);
    }

    /** Copies all stores. The rules have loaded their state before, so they would repeat every output. */
    void restoreFrom(DrivenTopology other) {
        for (String name : driver.getAllStateStores().keySet()) {
            try (var rows = other.store(name).all()) {
                rows.forEachRemaining(row -> store(name).put(row.key, row.value));
            }
        }
    }

    /** The driver has no append time, so a copied record keeps this time. */
    DrivenTopology write(TopicSpec<?> topic, Object event, Instant at) {
        driver.createInputTopic(topic.name(), new StringSerializer(), serdes.serializer())
                .pipeInput(Keys.of(event), event, at);
        return this;
    }

    /** Writes a tick each second, after the one time and up to the other. A wait counts only while there are ticks. */
    void tick(Instant after, Instant upTo) {
        for (var at = after.plusSeconds(1); !at.isAfter(upTo); at = at.plusSeconds(1)) {
            write(Samples.TOPICS.decisionInputs(), new Tick("run", at.getEpochSecond()), at);
        }
    }

    /** @param value null for a tombstone */
    void writeBytes(TopicSpec<?> topic, String key, byte @Nullable [] value, Instant at) {
        driver.createInputTopic(topic.name(), new StringSerializer(), new ByteArraySerializer())
                .pipeInput(key, value, at);
    }

    /** @param signer null for none */
    void writeSigned(TopicSpec<?> topic, Object event, @Nullable Signer signer, Instant at) {
        byte[] value = serdes.serializer().serialize(topic.name(), event);
        writeSigned(topic, Keys.of(event), value, signer, at);
    }

    void writeSigned(TopicSpec<?> topic, String key, byte[] value, @Nullable Signer signer, Instant at) {
        var headers = new RecordHeaders();
        if (signer != null) {
            signer.sign(value, headers);
        }
        driver.createInputTopic(topic.name(), new StringSerializer(), new ByteArraySerializer())
                .pipeInput(new TestRecord<>(key, value, headers, at));
    }

    /** The events that were published since the last call. */
    <T> List<T> read(TopicSpec<?> topic, Class<T> type) {
        return records(topic).stream().map(TestRecord::value).map(type::cast).toList();
    }

    List<TestRecord<String, Object>> records(TopicSpec<?> topic) {
        return driver.createOutputTopic(topic.name(), new StringDeserializer(), serdes.deserializer())
                .readRecordsToList();
    }

    KeyValueStore<String, byte[]> store(String name) {
        return driver.getKeyValueStore(name);
    }

    List<TestRecord<String, byte[]>> deadLetters() {
        return driver
                .createOutputTopic(Samples.TOPICS.deadLetters().name(), new StringDeserializer(),
                        new ByteArrayDeserializer())
                .readRecordsToList();
    }

    @Override
    public void close() {
        driver.close();
        serdes.close();
        registry.close();
    }
}
