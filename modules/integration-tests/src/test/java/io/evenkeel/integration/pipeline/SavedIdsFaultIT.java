package io.evenkeel.integration.pipeline;

import static io.evenkeel.integration.pipeline.PipelineBench.awaitRunning;
import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.log.KafkaEventLog;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.admin.log.TopicTable;
import io.evenkeel.events.Topics;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine was off while the schema registry was rebuilt, and starts while the new one is down. */
@Tag("long")
@Tag("commands")
final class SavedIdsFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());

    @Test
    void theIdsOfAnEarlierRegistryAreNotUsed(@TempDir Path directory) throws IOException {
        var home = directory.resolve("bench");
        try (var bench = new PipelineBench(home, TOPICS, List.of("primary"))) {
            runUntilItHasPublished(bench, "before");
            var saved = savedSchemas(home);
            byte[] earlier = Files.readAllBytes(saved);
            rebuildRegistry(bench, home);
            runUntilItHasPublished(bench, "other");
            bench.registry().stop();

            Files.delete(saved);
            assertThat(call(1, "status", "--config", home.resolve("other.yaml").toString()))
                    .contains("registry " + bench.registryUrl());

            Files.write(saved, earlier);
            var late = bench.run("late");
            await().atMost(LIMIT).untilAsserted(() -> assertThat(late.log()).content().contains("do not fit"));
            assertThat(late.log()).content().doesNotContain("pipeline runs");

            bench.registry().start();
            awaitRunning(late);
        }
    }

    private static void runUntilItHasPublished(PipelineBench bench, String name) throws IOException {
        var began = Instant.now();
        var run = awaitRunning(bench.run(name));
        try (var log = new KafkaEventLog(bench.kafka(), "test", ConsumerRecord::value, LIMIT)) {
            var targets = TopicTable.whole(log, TOPICS.targets().carrying(byte[].class), InstantSource.system());
            await().atMost(LIMIT)
                    .until(() -> targets.records().stream().anyMatch(each -> each.appendedAt().isAfter(began)));
            // The group commits the topics that it copies first, but status needs DECISION's own position.
            await().atMost(LIMIT)
                    .ignoreException(ReadFailedException.class)
                    .untilAsserted(() -> log.processedUpTo(TOPICS.decisionGroup(), TOPICS.decisionInputs()));
        }
        run.kill9();
    }

    private static void rebuildRegistry(PipelineBench bench, Path home) throws IOException {
        bench.registry().stop();
        Files.delete(home.resolve("registry.json"));
        bench.registry().start();
        try (var registry = RegistryClient.of(Map.of("schema.registry.url", bench.registryUrl()))) {
            assertThat(registry.register("shifts-all-ids", Schema.create(Schema.Type.STRING))).isOne();
        }
    }

    private static Path savedSchemas(Path home) throws IOException {
        try (var files = Files.list(home.resolve("state"))) {
            return files.filter(file -> file.toString().endsWith(".json")).findFirst().orElseThrow();
        }
    }
}
