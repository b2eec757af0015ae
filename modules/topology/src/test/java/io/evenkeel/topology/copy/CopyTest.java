package io.evenkeel.topology.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.run.StreamsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.test.TestRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopyTest {

    private static final Topics TOPICS = new Topics();
    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    @TempDir
    private Path state;
    private final EventSerdes serdes = new EventSerdes(Map.of("schema.registry.url", "http://127.0.0.1:1"));
    private TopologyTestDriver driver;

    @BeforeEach
    void start() {
        var topology = new Topology();
        CopyTopology.addTo(topology, TOPICS, serdes, AdmissionProcessor.Checks.NONE.supplier(serdes));
        driver = new TopologyTestDriver(topology, new StreamsSettings("test", state.toString(), 1,
                Map.of("bootstrap.servers", "unused:1"), TOPICS.deadLetters(), TopologyMeters.unread()).properties());
    }

    @AfterEach
    void stop() {
        driver.close();
        serdes.close();
    }

    private void write(String topic, byte @Nullable [] value, Instant at) {
        driver.createInputTopic(topic, new ByteArraySerializer(), new ByteArraySerializer())
                .pipeInput(new TestRecord<>("key".getBytes(UTF_8), value, new RecordHeaders(), at));
    }

    private List<TestRecord<byte[], byte[]>> copies() {
        return driver
                .createOutputTopic(TOPICS.decisionInputs().name(), new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())
                .readRecordsToList();
    }

    @Test
    void aCopyHasTheSameBytesAndNamesItsSourceTopicAndTime() {
        write(TOPICS.overrides().name(), "first".getBytes(UTF_8), T0);
        write(TOPICS.operatorCommands().name(), "second".getBytes(UTF_8), T0.plusMillis(7));
        var copies = copies();
        assertThat(copies).extracting(copy -> new String(copy.value(), UTF_8)).containsExactly("first", "second");
        assertThat(copies).extracting(copy -> Origin.topic(copy.headers(), "unknown"))
                .containsExactly(TOPICS.overrides().name(), TOPICS.operatorCommands().name());
        assertThat(copies).extracting(copy -> Origin.writtenAt(copy.headers(), 0))
                .containsExactly(T0, T0.plusMillis(7));
    }

    @Test
    void aTombstoneIsCopiedToo() {
        write(TOPICS.overrides().name(), null, T0);
        assertThat(copies()).singleElement().satisfies(copy -> assertThat(copy.value()).isNull());
    }

    @Test
    void aRecordThatIsNotACopyIsFromWhereItWasRead() {
        var headers = new RecordHeaders();
        assertThat(Origin.topic(headers, "orders")).isEqualTo("orders");
        assertThat(Origin.writtenAt(headers, T0.toEpochMilli())).isEqualTo(T0);
        headers.add("evenkeel.source-timestamp", "yesterday".getBytes(UTF_8));
        assertThat(Origin.writtenAt(headers, T0.toEpochMilli())).isEqualTo(T0);
    }

    @Test
    void aTransitionIsCommittedAtOnceButNotTheProgressOfHealth() {
        assertThat(commitsAfter(TOPICS.clusterTransitions())).isTrue();
        assertThat(commitsAfter(TOPICS.healthProgress())).isFalse();
    }

    private static boolean commitsAfter(TopicSpec<?> source) {
        var context = new MockProcessorContext<byte[], byte[]>();
        context.setRecordMetadata(source.name(), 0, 7);
        var processor = new CopyProcessor(TOPICS.healthProgress());
        processor.init(context);
        // A new thread has no pause left from an earlier commit.
        CompletableFuture.runAsync(() -> {
            processor.process(new Record<>(new byte[0], new byte[0], T0.toEpochMilli()));
            EarlyCommits.ofThisThread().beforePoll(Duration.ZERO);
        }, Thread::startVirtualThread).join();
        return context.committed();
    }
}
