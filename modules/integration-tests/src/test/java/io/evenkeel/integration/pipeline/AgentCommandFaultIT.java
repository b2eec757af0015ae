package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.events.Topics;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real {@code evenkeel agent}. */
@Tag("long")
@Tag("components")
final class AgentCommandFaultIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Duration START = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final int metricsPort = FreePorts.find();

    @Test
    void anAgentProbesTheConfiguredNodesAndServesItsMetrics() throws Exception {
        try (var nodes = new ProbedNodes(2);
                var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of("unused"))) {
            var file = directory.resolve("evenkeel.yaml");
            Files.writeString(file, configuration(bench, nodes, List.of("n0", "n1")), UTF_8);
            bench.run("run", "{name: a, zone: a}",
                    "  - {id: one, nodes: %s}".formatted(nodes.configuration(List.of("n0", "n1"))));
            var agent = bench.evenkeel("agent", List.of("agent", "--config", file.toString(), "--vantage", "a"));
            try (var results =
                    new RecordedEvents<>(bench.kafka(), TOPICS.probeResults(), bench.serdes().deserializer())) {
                await().atMost(START)
                        .untilAsserted(() -> assertThat(probed(results)).containsExactlyInAnyOrder("n0", "n1"));
                assertThat(metrics()).contains("evenkeel_agent_shares 12.0")
                        .contains("evenkeel_agent_targets 3.0")
                        .contains("evenkeel_agent_lateness_seconds{quantile=\"0.99\"}");
                assertThat(agent.isAlive()).isTrue();
            }
        }
    }

    private static Set<String> probed(RecordedEvents<Object> results) {
        return results.seen()
                .stream()
                .map(RecordedEvents.Seen::event)
                .filter(NodeProbed.class::isInstance)
                .map(event -> ((NodeProbed) event).node().name())
                .collect(Collectors.toSet());
    }

    private String metrics() throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + metricsPort + "/metrics")).build();
            return http.send(request, BodyHandlers.ofString()).body();
        }
    }

    private String configuration(PipelineBench bench, ProbedNodes nodes, List<String> names) {
        return """
                kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [{name: a, zone: a}]
                clusters:
                  - id: one
                    nodes: %s
                    probe: {interval: 500ms, timeout: 400ms}
                agent: {health: {enabled: false}, metrics: {port: %d}}
                """.formatted(bench.kafka().bootstrapServers(), TOPICS.prefix(), bench.registryUrl(),
                nodes.configuration(names), metricsPort);
    }
}
