package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Bind;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.events.Topics;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;

/** Evenkeel's own container image. {@code deploy/verify.sh} builds it, and names it with {@code -Devenkeel.image}. */
@Tag("long")
@Tag("image")
final class ImageClientIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void anAgentProbesFromAReadOnlyContainer() throws Exception {
        try (var nodes = new ProbedNodes(1);
                var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of("unused"));
                var results = new RecordedEvents<>(bench.kafka(), TOPICS.probeResults(), bench.serdes().deserializer());
                var agent = agent(configuration(bench, nodes))) {
            bench.run("run", "{name: a, zone: a}",
                    "  - {id: one, nodes: %s}".formatted(nodes.configuration(nodes.names())));
            agent.start();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(results.seen()).as(agent.getLogs())
                            .anyMatch(result -> result.event() instanceof NodeProbed probed
                                    && probed.node().name().equals("n0")));
            assertThat(agent.execInContainer("healthy").getExitCode()).isZero();
            assertThat(agent.execInContainer("id", "-u").getStdout().strip()).isEqualTo("10001");
        }
    }

    private static GenericContainer<?> agent(Path configuration) {
        return new GenericContainer<>(System.getProperty("evenkeel.image")).withCommand("agent", "--vantage", "a")
                .withCreateContainerCmdModifier(command -> requireNonNull(command.getHostConfig())
                        // The servers of the test listen on loopback.
                        .withNetworkMode("host")
                        .withReadonlyRootfs(true)
                        .withTmpFs(Map.of("/tmp", "exec"))
                        .withBinds(Bind.parse(configuration + ":/etc/evenkeel/evenkeel.yaml:ro")));
    }

    private Path configuration(PipelineBench bench, ProbedNodes nodes) throws Exception {
        return Files.writeString(directory.resolve("evenkeel.yaml"), """
                kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [{name: a, zone: a}]
                clusters: [{id: one, nodes: %s, probe: {interval: 500ms, timeout: 400ms}}]
                agent: {health: {enabled: false}}
                """.formatted(bench.kafka().bootstrapServers(), TOPICS.prefix(), bench.registryUrl(),
                nodes.configuration(nodes.names())), UTF_8);
    }
}
