package io.evenkeel.integration.pipeline;

import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.Topics;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Case 252: after a switch, an application keeps its connection to the old cluster. */
@Tag("long")
@Tag("commands")
final class StuckApplicationFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(100);
    private static final String UNBLOCK = "switch search --unblock --reason test";
    private static final String QUIET = "saw no write attempt";
    private static final Request SEARCH = new Request("POST", "/shop/_search", "{\"size\": 1}");
    private static final Request PUT = new Request("PUT", "/shop/_doc/2", "{}");

    private record Request(String method, String path, String body) {}

    private final Path directory = Files.createTempDirectory("evenkeel-stuck-");
    private final String config = directory.resolve("bench/run.yaml").toString();
    @AutoClose
    private final LabProcesses processes = LabProcesses.over(directory);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor();
    /** The application sends these to the primary in turn, on one connection. */
    private volatile List<Request> requests = List.of(SEARCH, PUT);

    StuckApplicationFaultIT() throws IOException {}

    @AfterEach
    void stopApplication() {
        application.shutdownNow();
        http.shutdownNow();
    }

    @ParameterizedTest
    @EnumSource(value = Engine.class, names = {"ELASTICSEARCH_9", "OPENSEARCH_3"})
    void theBlockStaysWhileAnApplicationWritesAndEachRefusalNamesTheRepair(Engine engine) throws IOException {
        String named = "Writes came from 127.0.0.1 (Java-http-client";
        String refusal = engine.isOpenSearch() ? "has recently rejected writes" : named;
        try (var bench =
                new PipelineBench(directory.resolve("bench"), new Topics(SharedKafka.topicPrefix()), List.of());
                var dns = DnsServer.start(bench.aws().publishedZones(), 0)) {
            start(engine, bench, dns);
            awaitOutput(0, "status --failover", "");

            assertThat(
                    evenkeel(1, "drill run switch-and-back --yes --wait 1m --file " + directory.resolve("drill.html")))
                    .containsSubsequence("has left the write block in place", refusal, "--unblock", "--to primary",
                            "rejected writes from");
            assertThat(awaitOutput(1, UNBLOCK + " --dry-run", refusal)).contains("replication stops",
                    "--force write-attempts");

            requests =
                    List.of(SEARCH, new Request("GET", "/shop/_doc/1", ""), new Request("PUT", "/other/_doc/1", "{}"));
            awaitOutput(engine.isOpenSearch() ? 0 : 1, UNBLOCK + " --dry-run",
                    engine.isOpenSearch() ? QUIET : "may have tried to write");

            requests = List.of(new Request("POST", "/_bulk", "{\"delete\": {\"_index\": \"shop\", \"_id\": \"1\"}}\n"));
            awaitOutput(1, UNBLOCK + " --dry-run", refusal);
            requests = List.of(new Request("POST", "/shop/_doc", "{}"));
            evenkeel(0, UNBLOCK + " --force write-attempts");
            awaitOutput(1, "switch search --to primary --reason test --dry-run", "evenkeel rewind search");
            assertThat(evenkeel(1, "switch search --to primary --reason test")).doesNotContain("--force catch-up");
            awaitOutput(0, "alerts --output json", engine.isOpenSearch() ? "WritesSplit" : named);

            requests = List.of(SEARCH);
            awaitOutput(0, "rewind search --yes", "");
            awaitOutput(0, "switch search --to primary --reason test", "rejected writes from");
            // Only Evenkeel has written to the standby.
            assertThat(awaitOutput(0, UNBLOCK, "Done.")).contains(QUIET);
        }
    }

    private String evenkeel(int exit, String command) {
        String printed = call(exit, (command + " --config " + config).split(" ", -1));
        System.out.println("$ evenkeel " + command + "\n" + printed);
        return printed;
    }

    private String awaitOutput(int exit, String command, String text) {
        var printed = new AtomicReference<>("");
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(2)).pollInSameThread().untilAsserted(() -> {
            printed.set(evenkeel(exit, command));
            assertThat(printed.get()).contains(text);
        });
        return printed.get();
    }

    private void start(Engine engine, PipelineBench bench, DnsServer dns) throws IOException {
        var distribution = ElasticsearchDistribution.unpack(directory, engine, List.of());
        int port = FreePorts.find(List.of("127.0.0.1", "127.0.0.2"));
        var nodes = List.of(startNode("primary", "127.0.0.1", port, distribution),
                startNode("standby", "127.0.0.2", port, distribution));
        for (var node : nodes) {
            ElasticsearchHealth.awaitGreen(List.of(node), LIMIT, _ -> {});
            Indices.call(node.url(), "PUT", "/_index_template/single", """
                    {"index_patterns": ["shop", "other", "evenkeel-drill", "evenkeel-canary"],
                     "template": {"settings": {"auto_expand_replicas": "0-1"}}}""");
            Indices.call(node.url(), "PUT", "/evenkeel-canary/_doc/1?refresh=true", "{}");
        }
        var primary = nodes.getFirst().url();
        Indices.call(primary, "PUT", "/shop/_doc/1", "{}");
        Indices.create(primary, Indices.DRILL_INDEX, 0);
        var sent = new AtomicInteger();
        var _ = application.scheduleWithFixedDelay(() -> send(primary, sent.incrementAndGet()), 0, 70,
                TimeUnit.MILLISECONDS);
        startEvenkeel(bench, dns, nodes.stream().map(StuckApplicationFaultIT::item).collect(Collectors.joining()));
    }

    private void send(URI cluster, int number) {
        var all = requests;
        var next = all.get(number % all.size());
        var request = HttpRequest.newBuilder(cluster.resolve(next.path()))
                .header("Content-Type", "application/json")
                .method(next.method(), BodyPublishers.ofString(next.body()));
        http.sendAsync(request.build(), BodyHandlers.discarding()).join();
    }

    private ElasticsearchNode startNode(String name, String host, int port, ElasticsearchDistribution distribution) {
        int transport = FreePorts.find(List.of(host));
        var node = new ElasticsearchNode(new ElasticsearchNodeSpec(name, name, host, port, transport,
                List.of("master", "data"), "a", Map.of(), List.of(host + ":" + transport), List.of(name),
                ElasticsearchNodeSpec.DEFAULT_HEAP_MB, Map.of()), distribution, processes);
        node.start();
        return node;
    }

    private void startEvenkeel(PipelineBench bench, DnsServer dns, String clusters) throws IOException {
        try (var route53 = bench.route53()) {
            String zone = RehearsalFaultIT.zone(route53, "public");
            String check = PipelineBench.healthCheck(route53, "search");
            RehearsalFaultIT.create(route53, zone, "search.lab", check);
            bench.repeatDiscovery();
            bench.run("run", "{name: a, zone: a}", clusters,
                    """
                            services:
                              - {name: search, primary: primary, standby: standby,
                                 indices: [{name: shop, syncedBy: replication, maxLag: 20s}, {name: evenkeel-drill, syncedBy: replication}],
                                 dns: {strategy: health-check, healthCheckId: %s, hostedZoneId: %s, recordName: search.lab, resolver: "127.0.0.1:%d"}}
                            writer: {metrics: {enabled: false}}
                            agent: {health: {enabled: false}, metrics: {enabled: false}}
                            drills: {clusters: [primary, standby], staleDnsWindow: 0s}
                            decision: {armed: true, standbyHealthyFor: 0s}
                            """
                            .formatted(check, zone, dns.address().getPort()));
        }
        bench.evenkeel("agent", List.of("agent", "--vantage", "a", "--config", config));
        bench.evenkeel("writer", List.of("writer", "--config", config));
    }

    private static String item(ElasticsearchNode node) {
        return """
                  - {id: %s, endpoint: "%s", probe: {interval: 4s, timeout: 3s}, health: {minimumHealthy: 0s, slowAfter: 3s}}
                """
                .formatted(node.spec().name(), node.url());
    }
}
