package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The event stream of the dashboard with 200 clusters of 100 nodes, on a real broker and pipeline. This class plays the
 * agent. It prints how long each change took from its transition to the stream.
 */
@Tag("long")
@Tag("pipeline-faults")
final class LargeFleetFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final List<ClusterId> CLUSTERS =
            IntStream.range(0, 200).mapToObj(i -> new ClusterId("c" + i)).toList();
    private static final int NODES = 100;
    private static final int SERVICES = 40;
    private static final int CHANGES = 15;
    private static final Vantage VANTAGE = new Vantage("vantage-a", "us-east-1a");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(30));

    @TempDir
    Path directory;

    private final List<CompletableFuture<?>> sent = new ArrayList<>();
    private long sequence;

    @Test
    @Timeout(900)
    void aChangeSendsOnlyItsCluster() throws Exception {
        String token = UUID.randomUUID().toString();
        try (var bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of());
                var agent = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer())) {
            var run = bench.run("run", "{name: vantage-a, zone: us-east-1a}", clusters(),
                    services() + "api: {port: 0, tokens: [{name: ann, token: {file: %s}}]}"
                            .formatted(Files.writeString(directory.resolve("token"), token)));
            await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
            CLUSTERS.forEach(cluster -> expect(agent, cluster));
            var serve = bench.evenkeel("serve",
                    List.of("serve", "--config", directory.resolve("bench/run.yaml").toString()));
            try (var api = ApiClient.of(serve, token)) {
                bench.awaitTargetsRead();
                CLUSTERS.forEach(cluster -> reportHealthy(agent, cluster));
                awaitSent();
                await().atMost(LIMIT)
                        .ignoreExceptions()
                        .pollInterval(Duration.ofSeconds(2))
                        .untilAsserted(() -> assertThat(upNodes(api.get(200, "/api/v1/status")))
                                .isEqualTo(CLUSTERS.size() * NODES));
                killNodes(agent, api);
            }
        }
    }

    /** Opens the stream only now, because the server ends one that is not read. */
    private void killNodes(EventPublisher agent, ApiClient api) throws Exception {
        try (var lines = api.lines("/api/v1/events")) {
            var events = lines.filter(line -> line.startsWith("data: "))
                    .map(line -> Json.tree(line.substring(6)))
                    .filter(event -> event.toString().contains("cluster/"))
                    .iterator();
            assertThat(events.next().has("cluster/" + CLUSTERS.getLast())).as("the snapshot").isTrue();
            var delays = new ArrayList<Long>();
            for (var cluster : CLUSTERS.subList(0, CHANGES)) {
                delays.add(killNode(agent, cluster, events, api).toMillis());
            }
            System.out.println("milliseconds from a transition to the stream: " + delays);
        }
    }

    private Duration killNode(EventPublisher agent, ClusterId cluster, Iterator<JsonNode> events, ApiClient api)
            throws Exception {
        report(agent, new NodeId(cluster, "n0"),
                new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "refused"));
        var event = events.next();
        while (!event.path("cluster/" + cluster).toString().contains("\"n0\":\"DOWN\"")) {
            event = events.next();
        }
        var shownAt = Instant.now();
        assertThat(event.propertyStream().filter(part -> part.getKey().startsWith("cluster/"))).hasSize(1);
        var node = api.get(200, "/api/v1/cluster?name=" + cluster).at("/status/nodes/0");
        return Duration.between(Instant.parse(node.required("since").asText()), shownAt);
    }

    private static int upNodes(JsonNode status) {
        return status.path("clusters").findValues("up").stream().mapToInt(JsonNode::asInt).sum();
    }

    private static String clusters() {
        return CLUSTERS.stream().map(id -> """
                - id: %s
                  seeds: ["http://127.0.0.1:1"]
                  health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}
                """.formatted(id).indent(2)).collect(Collectors.joining());
    }

    private static String services() {
        return IntStream.range(0, SERVICES)
                .mapToObj(
                        i -> "  - {name: s%d, primary: c%d, standby: c%d, checkData: false, dns: {strategy: health-check, healthCheckId: none-%1$d, checkRecords: false}}\n"
                                .formatted(i, 2 * i, 2 * i + 1))
                .collect(Collectors.joining("", "services:\n", ""));
    }

    private static List<NodeId> nodes(ClusterId cluster) {
        return IntStream.range(0, NODES).mapToObj(i -> new NodeId(cluster, "n" + i)).toList();
    }

    private void expect(EventPublisher agent, ClusterId cluster) {
        send(agent, TOPICS.targets(), new HealthInput.ClusterExpected(cluster, List.of(VANTAGE)));
        var nodes = nodes(cluster);
        nodes.forEach(node -> send(agent, TOPICS.targets(),
                new NodeTarget(node, "i-" + node, "http://127.0.0.1:1",
                        "us-east-1" + "abc".charAt(nodes.indexOf(node) % 3), List.of("data"), null, List.of(VANTAGE),
                        NodeTarget.Phase.EXPECTED)));
        awaitSent();
    }

    private void reportHealthy(EventPublisher agent, ClusterId cluster) {
        nodes(cluster).forEach(node -> report(agent, node, new ProbeResult.Outcome.Success()));
        send(agent, TOPICS.probeResults(), new ProbeResult.ClusterProbed(cluster, source(),
                new ClusterView(3, 3, Proof.SERVED, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, ""),
                TIMING));
    }

    private void report(EventPublisher agent, NodeId node, ProbeResult.Outcome outcome) {
        send(agent, TOPICS.probeResults(), new ProbeResult.NodeProbed(node, "i-" + node, source(),
                ProbeResult.Purpose.SCHEDULED, outcome, TIMING));
    }

    private ProbeSource source() {
        return new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", ++sequence);
    }

    private <V> void send(EventPublisher agent, TopicSpec<V> topic, V event) {
        sent.add(agent.send(topic, event).toCompletableFuture());
    }

    private void awaitSent() {
        sent.forEach(CompletableFuture::join);
        sent.clear();
    }
}
