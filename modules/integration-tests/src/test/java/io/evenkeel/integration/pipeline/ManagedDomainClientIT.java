package io.evenkeel.integration.pipeline;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.actions.aws.SigV4Login;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.Topics;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two real nodes behind {@code domain.py}, which hides their addresses and lets botocore check each signature. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("commands")
final class ManagedDomainClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PYTHON = System.getProperty("user.home") + "/.cache/evenkeel/python/bin/python";
    private static final Map<String, String> KEYS =
            Map.of("aws.accessKeyId", "test", "aws.secretAccessKey", "test", "aws.sessionToken", "secret-token");

    private record Domain(String url, String region, ChildProcess proxy) {}

    private final Path folder = Files.createTempDirectory("evenkeel-domains");
    private final TwoClusters clusters = new TwoClusters(folder);
    private final int port = FreePorts.find(List.of("127.0.0.1", "127.0.0.2"));
    private final Domain primary = domain(PRIMARY, "127.0.0.1", "us-east-1");
    private final Domain standby = domain(STANDBY, "127.0.0.2", "us-west-2");

    ManagedDomainClientIT() throws IOException {
        KEYS.forEach(System::setProperty);
        clusters.awaitGreen();
        for (var cluster : BOTH) {
            for (String index : List.of("evenkeel-canary", "orders-1", "products")) {
                clusters.call(cluster, "PUT", "/" + index,
                        "{\"mappings\": {\"properties\": {\"at\": {\"type\": \"date\"}}}}");
            }
        }
    }

    private Domain domain(ClusterId cluster, String host, String region) {
        var command = List.of(PYTHON, Path.of("src/test/python/domain.py").toAbsolutePath().toString(), host,
                String.valueOf(port), clusters.url(cluster).toString(), region);
        return new Domain("http://" + host + ":" + port, region, clusters.processes()
                .start(new ChildCommand(region, command, Map.of(), folder, folder.resolve(region + ".log"))));
    }

    @AfterAll
    void stop() {
        KEYS.keySet().forEach(System::clearProperty);
        clusters.close();
    }

    private ProbeResponse probe(Login login, String path) {
        try (var http = new ProbeHttp(new Credentials(login, null).sentTo(List.of(standby.url())), 0)) {
            return http.get(standby.url(), path, LIMIT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/orders-*,products/_search", "/%C3%BC*/_search?q=a%3Ab%20c&pretty",
            "/products/_search?filter_path=hits.*,took&q=a%2Bb~"})
    void botocoreAcceptsOurSignatures(String path) throws ClusterException {
        var login = new SigV4Login(standby.region());
        assertThat(probe(login, path)).hasFieldOrPropertyWithValue("status", 200);
        try (var client = new ClusterClient(
                new ClusterAccess(List.of(URI.create(standby.url())), login, TlsTrust.context(Credentials.NONE)))) {
            assertThat(client.send("POST", path, "{\"stats\": [\"größe\"]}").status()).isEqualTo(200);
        }
    }

    @Test
    void aRefusalIsNoOutageAndItsTextHasNoToken() {
        for (var login : List.of(Login.NONE, new SigV4Login("eu-west-1"))) {
            var answer = probe(login, "/_cluster/health");
            assertThat(Elasticsearch.proof(answer).isInconclusive()).isTrue();
            assertThat(Elasticsearch.problem(answer)).contains("403 from AWS", "sigv4").doesNotContain("secret-token");
        }
    }

    @Test
    void watchGivesNoAdviceAboutNodes() {
        assertThat(call(2, "watch", standby.url())).contains("--sigv4 REGION");
        assertThat(call(0, "watch", standby.url(), "--sigv4", standby.region(), "--once"))
                .contains("is HEALTHY", "endpoint only")
                .doesNotContain("EC2", "nodes are up");
    }

    /** Runs first, because it allows no refused request. */
    @Test
    @Order(1)
    void aServiceSwitchesAndFailsOverWithoutAWordAboutNodes() throws Exception {
        var topics = new Topics(SharedKafka.topicPrefix());
        try (var bench = new PipelineBench(folder.resolve("bench"), topics, List.of());
                var dns = DnsServer.start(bench.aws().publishedZones(), 0)) {
            bench.repeatDiscovery();
            String config = start(bench, dns);
            await().atMost(LIMIT).untilAsserted(() -> call(0, "can-failover", "--config", config));
            queueOneWrite(topics);
            // The text is the subject here: it must not count nodes.
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(call(0, "status", "--config", config))
                            .startsWith("OK: 1 service served, 2 clusters healthy\n"));
            assertThat(PipelineBench.json(0, "what-if", "primary", "--config", config)
                    .path("events")
                    .findValuesAsText("verdict")).contains("ACT");

            for (String side : List.of("standby", "primary")) {
                call(0, "switch", "search", "--to", side, "--reason", "test", "--config", config);
                call(0, "switch", "search", "--unblock", "--reason", "test", "--config", config);
            }
            await().atMost(LIMIT).untilAsserted(() -> call(0, "can-failover", "--config", config));
            clusters.node(PRIMARY).kill9();

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(bench.aws().journal().calls()).extracting("action")
                            .filteredOn("UpdateHealthCheck"::equals)
                            .hasSize(3));
            clusters.call(STANDBY, "POST", "/orders-1/_doc", "{}");
            for (var domain : List.of(primary, standby)) {
                assertThat(domain.proxy().log()).content()
                        .contains("_block/write", "_bulk")
                        .doesNotContain("answered 401", "answered 403");
            }
        }
    }

    /** Starts all processes, and returns the path of their file. */
    private String start(PipelineBench bench, DnsServer dns) throws IOException {
        try (var route53 = bench.route53()) {
            String zone = RehearsalFaultIT.zone(route53, "public");
            String check = PipelineBench.healthCheck(route53, "search");
            RehearsalFaultIT.create(route53, zone, "search.lab", check);
            bench.run("run", "{name: a, zone: a}", item(PRIMARY, primary) + item(STANDBY, standby),
                    """
                            services:
                              - {name: search, primary: primary, standby: standby, indices: [{name: orders-*, filledBy: external, timeField: at, maxLag: 20s}, {name: products, filledBy: queue, partitions: 1}],
                                 dns: {strategy: health-check, healthCheckId: %s, hostedZoneId: %s, recordName: search.lab, resolver: "127.0.0.1:%d"}}
                            writer:
                              clusters: {primary: {sigv4: {region: us-east-1}}, standby: {sigv4: {region: us-west-2}}}
                              metrics: {enabled: false}
                            agent: {health: {enabled: false}, metrics: {enabled: false}}
                            decision: {armed: true, standbyHealthyFor: 0s, failOverAfter: 0s, failOverCoolDown: 0s}
                            """
                            .formatted(check, zone, dns.address().getPort()));
        }
        String config = folder.resolve("bench/run.yaml").toString();
        bench.evenkeel("writer", List.of("writer", "--config", config));
        bench.evenkeel("agent", List.of("agent", "--vantage", "a", "--config", config));
        return config;
    }

    private static String item(ClusterId id, Domain domain) {
        return """
                  - {id: %s, endpoint: "%s", sigv4: {region: %3$s}, admin: {sigv4: {region: %3$s}},
                     probe: {interval: 4s, timeout: 3s}, health: {minimumHealthy: 0s, slowAfter: 3s}}
                """.formatted(id, domain.url(), domain.region());
    }

    private void queueOneWrite(Topics topics) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SharedKafka.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topics.writesPrefix() + "search.products", "1", "{}")).get();
        }
        BOTH.forEach(cluster -> await().atMost(LIMIT)
                .until(() -> clusters.call(cluster, "GET", "/products/_count", "").path("count").asInt() == 1));
    }
}
