package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.events.Topics;
import io.evenkeel.events.registry.ConfluentAvroSerializer;
import io.evenkeel.integration.examples.ProbePublisher;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code run} with signing keys and two vantages: a real agent, and the Java example of the documentation. */
@Tag("long")
@Tag("commands")
final class SigningKeysFaultIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    @Test
    void signedResultsCountAndForgedOnesAreReportedAndLeftOutOfAnExplanation() throws Exception {
        try (var nodes = new ProbedNodes(1);
                var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of())) {
            var file = configuration(bench, nodes);
            PipelineBench.awaitRunning(bench.evenkeel("run", List.of("run", "--config", file.toString())));
            bench.evenkeel("agent", List.of("agent", "--vantage", "a", "--config", file.toString()));
            try (var session = AdminSessions.open(ConfigFile.read(file))) {
                var fleet = session.fleet();
                var node = await().atMost(LIMIT).until(fleet::nodeTargets, all -> !all.isEmpty()).getFirst();

                publish(bench, node, "us-east-1a", "NONE");
                publish(bench, node, "a", "READ_TIMEOUT", "READ_TIMEOUT");

                await().atMost(LIMIT).untilAsserted(() -> {
                    assertThat(fleet.node(node.node()).map(NodeStatus::state)).contains(NodeState.UP);
                    assertThat(fleet.alerts())
                            .anyMatch(alert -> alert.label(Labels.NAME).equals(AlertName.RECORDS_REFUSED.label()));
                    assertThat(fleet.age().asOf()).as("the ticks of run count").isNotNull();
                });
                assertThat(PipelineBench.call(0, "why", node.node().toString(), "--config", file.toString()))
                        .contains("UP")
                        .doesNotContain("READ_TIMEOUT");
            }
        }
    }

    private static void publish(PipelineBench bench, NodeTarget node, String keyOf, String... reasons)
            throws Exception {
        try (var example = new ProbePublisher(TOPICS.probeResults().name(), Path.of("../../schemas/public").toFile(),
                ThirdPartyAgentIT.settings(bench), new ConfluentAvroSerializer(), keyOf.repeat(32))) {
            for (String reason : reasons) {
                example.publish("one", node.node().name(), node.incarnation(), reason, 3_000);
            }
        }
    }

    private Path configuration(PipelineBench bench, ProbedNodes nodes) throws Exception {
        for (String owner : List.of("run", "a", "us-east-1a")) {
            Files.writeString(directory.resolve(owner), owner.repeat(32));
        }
        return Files.writeString(directory.resolve("evenkeel.yaml"), """
                kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1, stateDirectory: DIR/state,
                        signingKey: {file: DIR/run}}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages:
                  - {name: a, zone: a, signingKey: {file: DIR/a}}
                  - {name: us-east-1a, zone: us-east-1a, signingKey: {file: DIR/us-east-1a}}
                clusters:
                  - id: one
                    nodes: %s
                    probe: {interval: 2s, timeout: 1s}
                    health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, staleAfter: 5m}
                actions: {home: DIR}
                metrics: {enabled: false}
                agent: {health: {enabled: false}, metrics: {enabled: false}}
                """.replace("DIR", directory.toString())
                .formatted(bench.kafka().bootstrapServers(), TOPICS.prefix(), bench.registryUrl(),
                        nodes.configuration(List.of("n0"))));
    }
}
