package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchSample;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.integration.Browser;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.probe.discovery.TargetTopic;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page in Chromium, and the API against its OpenAPI document, on a real broker and pipeline. This class plays the
 * agents. {@code dashboard.py} plays the operator, and leaves its screenshots in {@code target/dashboard}.
 */
@Tag("long")
@Tag("interfaces")
final class DashboardClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Topics TOPICS = new Topics();
    private static final List<String> CLUSTERS = List.of("search-east", "search-west", "logs");
    private static final Vantage VANTAGE = new Vantage("vantage-a", "us-east-1a");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));

    @TempDir
    Path directory;

    private final int port = FreePorts.find();
    private long sequence;

    @Test
    void anOperatorHandlesAnIncidentInTheBrowser() throws Exception {
        try (var bench = PipelineBench.withoutBroker(directory.resolve("bench"), List.of());
                var elasticsearch = new InstanceNodes();
                var agent = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer())) {
            bench.startBroker();
            bench.repeatDiscovery();
            var run = startPipeline(bench, elasticsearch.seed());
            var serve = bench.evenkeel("serve",
                    List.of("serve", "--config", directory.resolve("bench/run.yaml").toString()));
            await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
            await().atMost(LIMIT).untilAsserted(() -> assertThat(serve.log()).content().contains("api started"));
            awaitDiscovery(bench);
            CLUSTERS.forEach(cluster -> reportHealthy(bench, agent, new ClusterId(cluster)));

            Browser.play("pipeline", "http://127.0.0.1:" + port, directory,
                    Map.of("a node dies", () -> kill(agent, "search-east", 2), "many nodes die",
                            () -> kill(agent, "logs", 1, 2, 3, 4, 5), "serve hangs", serve::pause, "serve continues",
                            serve::resume, "Kafka dies", bench::killBroker, "Kafka returns", bench::startBroker));

            assertThat(bench.aws().journal().calls()).extracting("action").contains("UpdateHealthCheck");
            assertThat(serve.log()).content().doesNotContain("request failed", "failed to read the status");
        }
    }

    private ChildProcess startPipeline(PipelineBench bench, String seed) throws IOException {
        String clusters = CLUSTERS.stream().map(id -> """
                - id: %s
                  seeds: ["%s"]
                  canaryIndex: canary
                  probe: {interval: 2s, timeout: 1s}
                  health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}
                """.formatted(id, seed).indent(2)).collect(Collectors.joining());
        try (var route53 = bench.route53()) {
            return bench.run("run", "{name: vantage-a, zone: us-east-1a}", clusters,
                    """
                            services: [{name: shop, primary: search-east, standby: search-west, checkData: false, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: true, approval: [replace], replaceAfter: 0s, standbyHealthyFor: 0s, failOverAfter: 0s,
                                       facts: {use: off}}
                            api:
                              port: %d
                              tokens: [{name: ann, token: {file: %s}, access: act}, {name: wall, token: {file: %s}, access: read}]
                            """
                            .formatted(PipelineBench.healthCheck(route53, "shop"), port, token("ann"), token("wall")));
        }
    }

    /** The seed lists one node. The test then gives that node a zone, and adds eleven. */
    private static void awaitDiscovery(PipelineBench bench) {
        var book = new TargetCache();
        try (var _ = new TargetTopic(bench.kafka(), bench.serdes(), TOPICS, "test-targets", book)) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(CLUSTERS).allSatisfy(
                            id -> assertThat(book.nodes(new ClusterId(id))).anyMatch(NodeTarget::isWatched)));
        }
    }

    private Path token(String name) throws IOException {
        return Files.writeString(directory.resolve(name + ".token"), UUID.randomUUID().toString(), UTF_8);
    }

    private void reportHealthy(PipelineBench bench, EventPublisher agent, ClusterId cluster) {
        String region = cluster.value().endsWith("west") ? "us-west-2" : "us-east-1";
        var nodes = new ArrayList<NodeId>();
        for (int i = 0; i < 12; i++) {
            String role = i < 9 ? "data" : "master";
            var node = new NodeId(cluster, i == 11 ? role : role + "-" + (i % 9 + 1));
            send(agent, TOPICS.targets(), new NodeTarget(node, instance(node), "http://127.0.0.1:1",
                    region + "abc".charAt(i % 3), List.of(role), "group", List.of(VANTAGE), NodeTarget.Phase.EXPECTED));
            nodes.add(node);
        }
        bench.awaitTargetsRead();
        nodes.forEach(node -> report(agent, node, new ProbeResult.Outcome.Success()));
        send(agent, TOPICS.probeResults(), new ProbeResult.ClusterProbed(cluster, source(), new ClusterView(3, 3,
                Proof.SERVED, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, "")
                .with(List
                        .of(new SearchSample("http://127.0.0.1:1", SearchSample.Result.SERVED, Duration.ofMillis(12)))),
                TIMING));
    }

    private void kill(EventPublisher agent, String cluster, int... dataNodes) {
        for (int number : dataNodes) {
            report(agent, new NodeId(new ClusterId(cluster), "data-" + number),
                    new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "Connection refused"));
        }
    }

    private void report(EventPublisher agent, NodeId node, ProbeResult.Outcome outcome) {
        send(agent, TOPICS.probeResults(), new ProbeResult.NodeProbed(node, instance(node), source(),
                ProbeResult.Purpose.SCHEDULED, outcome, TIMING));
    }

    private static String instance(NodeId node) {
        return "i-%017x".formatted(node.toString().hashCode());
    }

    private ProbeSource source() {
        return new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", ++sequence);
    }

    private static <V> void send(EventPublisher agent, TopicSpec<V> topic, V event) {
        assertThat(agent.send(topic, event)).succeedsWithin(LIMIT);
    }
}
