package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.client.Cluster;
import io.evenkeel.client.FailoverClient;
import io.evenkeel.client.NameResolver;
import io.evenkeel.events.json.Json;
import io.evenkeel.integration.Browser;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.lab.scenario.Stage;
import io.evenkeel.lab.scenario.TestLab;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs of others against one lab: the quick starts, all clients under load while the primary fails, and Chromium.
 * It takes 15 minutes, and needs .ci/install.sh.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
@Tag("lab-clients")
final class LabClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String PYTHON = System.getProperty("user.home") + "/.cache/evenkeel/client-9/bin/python";
    private static final String REPORT = "report: ";

    @AutoClose
    private static Lab lab;
    @AutoClose
    private LabProcesses processes;

    @BeforeAll
    static void startLab() {
        lab = TestLab.start(OwnCommandLine.words());
    }

    @BeforeEach
    void restoreLab() throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-load"));
        lab.restore();
        lab.awaitReadableStandby();
    }

    @Test
    @Order(1)
    void theQuickStartsNeedOnlyTheVariablesOfTheLab() throws Exception {
        var source = Files.writeString(processes.directory().resolve("QuickStart.java"), quickStart("java"));
        var java = start("java", Map.of(), Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), source.toString());
        var python = start("python", Map.of(), PYTHON, "-c", quickStart("python"));

        for (var application : List.of(java, python)) {
            int exitCode = application.onExit().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(Files.readString(application.log())).containsPattern("[1-9]\\d* hits");
            assertThat(exitCode).as(Files.readString(application.log())).isZero();
        }
        assertThat(count(startHaproxy(), "name:product")).isEqualTo(5);
        await().atMost(LIMIT).until(() -> count(lab.standby().url(), "name:anchor") == 1);
    }

    /** The scenario searches with the Java client, and fails if one of these searches does. */
    @ParameterizedTest
    // The kill is last, because nodes that have just restarted may be too slow for the load.
    @ValueSource(strings = {"FREEZE_PRIMARY", "KILL_PRIMARY"})
    void noSearchFailsAndNoWriteReachesThePassiveCluster(Scenario scenario) throws Exception {
        String mark = scenario.title().replace("-", "");
        Indices.create(lab.primaryUrl(), mark, 1);
        Indices.create(lab.standby().url(), mark, 0);
        await().atMost(LIMIT).until(() -> lab.command(List.of("status", "--failover")).exitCode() == 0);
        long recordsBefore = countRecords();
        var load = start("load", Map.of("MARK", mark, "PROXY_URL", startHaproxy().toString()), PYTHON,
                "modules/lab/src/test/resources/clients/load.py");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(Files.readString(load.log())).contains("the load runs"));

        var stage = new Stage(lab, System.out::println);
        try {
            playWithDirectWrites(scenario, stage, mark);
        } finally {
            stage.summary().forEach(System.out::println);
        }
        var report = stop(load);
        scenario.playFailback(stage);

        for (String name : List.of("blocking", "async", "haproxy")) {
            var client = report.path(name);
            assertThat(client.at("/searches/failed").asInt()).as("%s: %s", name, client).isZero();
            assertThat(client.at("/searches/fallback").asInt()).as(name).isPositive();
            assertThat(client.path("cluster").asText()).as(name).isEqualTo("lab-standby");
        }
        assertAppliedOnce(report.path("queued"), mark, recordsBefore);
    }

    /** The Java client writes to this index, as the others do. Nothing replicates it. */
    private static void playWithDirectWrites(Scenario scenario, Stage stage, String index) throws Exception {
        var variables = lab.addresses().environment();
        try (var java = FailoverClient.builder(variables.get("SEARCH_URL"))
                .clusters("shop", Cluster.of("primary", variables.get("SEARCH_PRIMARY_URL")),
                        Cluster.of("standby", variables.get("SEARCH_STANDBY_URL")))
                .resolver(NameResolver.server(lab.dns().address()))
                .buildAsync(); var timer = Executors.newScheduledThreadPool(2)) {
            var _ = timer.scheduleAtFixedRate(() -> {
                var _ = java.index(write -> write.index(index).document(Map.of()));
            }, 0, 1, TimeUnit.SECONDS);
            var early = new AtomicInteger();
            var watch = timer.scheduleWithFixedDelay(() -> early.accumulateAndGet(countWhilePassive(index), Math::max),
                    0, 200, TimeUnit.MILLISECONDS);

            scenario.play(stage);

            assertThat(watch.state()).isEqualTo(Future.State.RUNNING);
            assertThat(early).as("writes on the standby before the name has moved").hasValue(0);
            assertThat(countWrites(index)).as("writes on the standby afterwards").isPositive();
        }
    }

    /** Looks at the name last, so that a write after the move never counts. */
    private static int countWhilePassive(String index) {
        int writes = countWrites(index);
        var active = new LabResolver(lab.dns().address()).resolve(LabPlan.DNS_NAME).getFirst();
        return active.getHostAddress().equals(lab.standby().spec().host()) ? 0 : writes;
    }

    private static int countWrites(String index) {
        return Json.tree(Indices.call(lab.standby().url(), "GET", "/" + index + "/_stats/indexing", ""))
                .requiredAt("/_all/total/indexing/index_total")
                .asInt();
    }

    /** Prints the longest pauses. The goal is 2 s, but a busy machine must not fail the test. */
    private static JsonNode stop(ChildProcess load) throws IOException {
        load.stop(LIMIT);
        String output = Files.readString(load.log());
        var line = output.lines().filter(each -> each.startsWith(REPORT)).findFirst();
        assertThat(line).as(output).isPresent();
        var report = Json.tree(line.orElseThrow().substring(REPORT.length()));
        report.properties().forEach(System.out::println);
        return report;
    }

    private static void assertAppliedOnce(JsonNode queued, String mark, long recordsBefore) {
        assertThat(queued.path("failed").asInt()).as(queued.toString()).isZero();
        int written = queued.path("active").asInt();
        for (var cluster : List.of(lab.primaryUrl(), lab.standby().url())) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(count(cluster, "name:" + mark)).isPositive().isEqualTo(written));
        }
        assertThat(countRecords() - recordsBefore).as("records in the topic").isEqualTo(written);
    }

    /** Last, because it kills the broker. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anOperatorHandlesTheLabInTheBrowser() throws Exception {
        var directory = Path.of(lab.addresses().directory());
        var drill = lab.command(List.of("drill", "run", "terminate-instance", "--yes", "--wait", "3m", "--file",
                directory.resolve("report.html").toString()));
        assertThat(drill.exitCode()).as(drill.output()).isZero();
        var node = lab.masters().getLast();

        Browser.play("lab", lab.addresses().dashboardUrl().replaceFirst("/ui/.*", ""), directory,
                Map.of("a node dies", node::kill9, "the node returns", lab::restore, "Kafka dies", lab.broker()::kill9,
                        "Kafka returns", lab.broker()::start));
    }

    private URI startHaproxy() throws IOException {
        var proxy = URI.create("http://127.0.0.1:" + FreePorts.find());
        start("haproxy", Map.of("SEARCH_LISTEN", proxy.getAuthority()), "sh", "-c",
                "PATH=$PATH:/usr/sbin; exec " + quickStart("sh"));
        await().atMost(LIMIT).ignoreExceptions().until(() -> count(proxy, "*") > 0);
        return proxy;
    }

    /** The first block in this language. */
    private static String quickStart(String language) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/start/applications.md"));
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private ChildProcess start(String name, Map<String, String> variables, String... command) {
        var environment = new HashMap<>(lab.addresses().environment());
        environment.putAll(variables);
        return processes.start(new ChildCommand(name, List.of(command), environment, ROOT, processes.log(name)));
    }

    private static int count(URI cluster, String query) {
        return Json.tree(Indices.call(cluster, "GET", "/products/_count?q=" + query, "")).path("count").asInt();
    }

    private static long countRecords() {
        String topic = "evenkeel.writes.shop.products";
        try (var consumer =
                new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", lab.addresses().bootstrapServers()),
                        new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor(topic)
                    .stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            return consumer.endOffsets(partitions).values().stream().mapToLong(Long::longValue).sum();
        }
    }
}
