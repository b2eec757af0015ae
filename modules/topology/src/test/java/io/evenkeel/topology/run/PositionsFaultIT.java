package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.topology.TestRegistry;
import io.evenkeel.topology.copy.CopyTopology;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs change on a real broker while their reader is stopped. The reader is the copy, whose output is its input. */
@Tag("long")
@Tag("modules")
final class PositionsFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Topics TOPICS = new Topics();
    private static final String GROUP = TOPICS.decisionGroup();
    private static final TopicSpec<?> REWOUND = TOPICS.nodeTransitions();
    private static final TopicSpec<?> RECREATED = TOPICS.overrides();
    private static final TopicSpec<?> TRUNCATED = TOPICS.operatorCommands();
    private static final TopicSpec<?> REGROWN = TOPICS.dataComparisons();

    @TempDir
    Path directory;

    private final List<String> written = new ArrayList<>();
    private KafkaSettings kafka;

    @Test
    void eachRecordIsProcessedOnceAndEachLossIsReported() throws Exception {
        try (var processes = LabProcesses.over(Files.createDirectory(directory.resolve("lab")));
                var registry = new TestRegistry();
                var serdes = registry.serdes()) {
            var broker = new KafkaBroker(processes);
            broker.start();
            kafka = new KafkaSettings(Map.of("bootstrap.servers", broker.bootstrapServers()));
            createTopics();
            write(1, REWOUND, RECREATED, TRUNCATED, REGROWN);
            var sizes = Map.of(segment(TRUNCATED), Files.size(segment(TRUNCATED)), segment(REGROWN),
                    Files.size(segment(REGROWN)));
            write(2, REWOUND, RECREATED, TRUNCATED, REGROWN);
            copyAll(serdes);

            broker.kill9();
            for (var size : sizes.entrySet()) {
                try (var file = FileChannel.open(size.getKey(), StandardOpenOption.WRITE)) {
                    file.truncate(size.getValue());
                }
            }
            broker.start();
            rewindAndRecreate();
            write(1, REWOUND, TRUNCATED);
            write(4, RECREATED, REGROWN);
            copyAll(serdes);

            assertThat(keys(TOPICS.problems())).containsExactlyInAnyOrderElementsOf(
                    Stream.of(RECREATED, TRUNCATED, REGROWN).map(topic -> "RecordsLost/" + topic.name()).toList());
        }
    }

    private void createTopics() throws InterruptedException {
        try (var admin = Admin.create(kafka.admin("test"))) {
            TopicBootstrap.ensure(admin, Changelogs.withTopics(TOPICS), (short) 1);
        }
    }

    private void rewindAndRecreate() throws Exception {
        try (var admin = Admin.create(kafka.admin("test"))) {
            var start = Map.of(new TopicPartition(REWOUND.name(), 0), new OffsetAndMetadata(0));
            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(ExecutionException.class)
                    .until(() -> admin.alterConsumerGroupOffsets(GROUP, start).all().get() == null);
            admin.deleteTopics(List.of(RECREATED.name())).all().get();
            await().atMost(LIMIT).until(() -> !admin.listTopics().names().get().contains(RECREATED.name()));
        }
        createTopics();
    }

    private Path segment(TopicSpec<?> topic) throws IOException {
        try (var files = Files.walk(directory.resolve("lab").resolve("kafka"))) {
            return files.filter(file -> file.endsWith(Path.of(topic.name() + "-0", "0".repeat(20) + ".log")))
                    .findAny()
                    .orElseThrow();
        }
    }

    private void write(int records, TopicSpec<?>... topics) throws Exception {
        try (var producer =
                new KafkaProducer<>(kafka.producer("test"), new StringSerializer(), new StringSerializer())) {
            for (var topic : topics) {
                for (int i = 0; i < records; i++) {
                    written.add(topic.name() + " " + written.size());
                    producer.send(new ProducerRecord<>(topic.name(), 0, written.getLast(), "")).get();
                }
            }
        }
    }

    private void copyAll(EventSerdes serdes) {
        var topology = new Topology();
        CopyTopology.addTo(topology, TOPICS, serdes, AdmissionProcessor.Checks.NONE.supplier(serdes));
        var settings = new StreamsSettings(GROUP, directory.resolve("state").toString(), 1,
                Map.of("bootstrap.servers", kafka.bootstrapServers()), TOPICS.deadLetters(), TopologyMeters.unread());
        try (var copy = new StreamsRunner(topology, settings, error -> {
            throw new AssertionError(error);
        })) {
            copy.start();
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> keys(TOPICS.decisionInputs()).containsAll(written));
        }
        assertThat(keys(TOPICS.decisionInputs())).containsExactlyInAnyOrderElementsOf(written);
    }

    private List<String> keys(TopicSpec<?> topic) {
        var only = new TopicPartition(topic.name(), 0);
        var keys = new ArrayList<String>();
        try (var consumer =
                new KafkaConsumer<>(kafka.reader("test"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(only));
            for (long end = consumer.endOffsets(List.of(only)).get(only); consumer.position(only) < end;) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> keys.add(record.key()));
            }
        }
        return keys;
    }
}
