package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.events.Topics;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Confluent's serializers write and read our topics, in the Python example of docs/reference/publish-probes.md. */
@Tag("long")
@Tag("components")
final class ConfluentClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path EXAMPLE = Path.of("../../docs/reference/examples/confluent_client.py");
    /** Where .ci/install.sh installs Confluent's client. */
    private static final Path PYTHON = Path.of(System.getProperty("user.home"), ".cache/evenkeel/python/bin/python");

    @TempDir
    Path directory;

    private int files;

    @Test
    void itPublishesProbeResultsAndReadsTheirTransitions() throws Exception {
        assertThat(PYTHON).as("Confluent's client is not installed: run .ci/install.sh").isExecutable();
        try (var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of("theirs"))) {
            var run = bench.run("run");
            await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
            var node = bench.reports("theirs");
            node.expect();
            publish(bench, result(node, 1, "NONE"));
            publish(bench, result(node, 2, "CONNECT_REFUSED"));
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(read(bench, TOPICS.nodeTransitions().name()))
                            .extracting(transition -> transition.path("target").path("node").asText() + " "
                                    + transition.path("to").asText())
                            .containsExactly("n1 UP", "n1 DOWN"));
        }
    }

    private static ObjectNode result(NodeReports of, long counter, String reason) throws IOException {
        var result = Kcat.exampleResult();
        result.put("cluster", of.node().cluster().value())
                .put("node", of.node().name())
                .put("incarnation", "i-1")
                .put("reason", reason);
        ((ObjectNode) result.path("source")).put("vantage", NodeReports.VANTAGE.name())
                .put("zone", NodeReports.VANTAGE.zone())
                .put("counter", counter);
        return result;
    }

    private void publish(PipelineBench bench, JsonNode result) throws Exception {
        client(bench, "publish", TOPICS.probeResults().name(), JSON.writeValueAsString(result));
    }

    private List<JsonNode> read(PipelineBench bench, String topic) throws Exception {
        var records = new ArrayList<JsonNode>();
        for (String line : client(bench, "read", topic, "").lines().toList()) {
            records.add(JSON.readTree(line));
        }
        return records;
    }

    private String client(PipelineBench bench, String command, String topic, String input) throws Exception {
        var output = directory.resolve("output-" + ++files);
        var errors = directory.resolve("errors-" + files);
        var process = new ProcessBuilder(PYTHON.toString(), EXAMPLE.toString(), bench.kafka().bootstrapServers(),
                bench.registry().url().toString(), command, topic)
                .redirectInput(Files.writeString(directory.resolve("input-" + files), input, UTF_8).toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).as(command + " ended").isTrue();
        assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
        return Files.readString(output);
    }
}
