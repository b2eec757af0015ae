package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.cli.Browser;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabDnsStrategy;
import io.evenkeel.lab.LabFolder;
import io.evenkeel.lab.LabLayout;
import io.evenkeel.lab.LabOptions;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.lab.scenario.Stage;
import io.evenkeel.testkit.elasticsearch.Engine;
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

/**
 * Programs of others against one lab: the Python client and HAProxy under load during {@code kill-primary}, and
 * Chromium. It takes 15 minutes, and needs .ci/install.sh.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LabClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @AutoClose
    private static Lab lab;
    @AutoClose
    private LabProcesses processes;

    @BeforeAll
    static void startLab() {
        lab = Lab.start(new LabOptions(LabFolder.create(), OwnCommandLine.words(), LabDnsStrategy.HEALTH_CHECK,
                LabLayout.ONE_REGION, Engine.ELASTICSEARCH_9, false, false, System.out::println, _ -> {}));
    }

    @BeforeEach
    void restoreLab() throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-load"));
        lab.restore();
    }

    @Test
    void thePythonClientStaysUpAndLosesNoWrite() throws Exception {
        var report = killPrimaryUnderLoad("python", Map.of());

        assertThat(report.at("/searches/stale").asInt()).isPositive();
    }

    @Test
    void anApplicationBehindHaproxyFollowsAndLosesNoWrite() throws Exception {
        String listen = "127.0.0.1:" + FreePorts.find();
        var proxy = start("haproxy",
                Map.of("SEARCH_HOST", LabPlan.DNS_NAME, "SEARCH_PORT", String.valueOf(lab.httpPort()), "SEARCH_LISTEN",
                        listen, "SEARCH_TLS", "off"),
                "sh", "-c", "PATH=$PATH:/usr/sbin; exec haproxy -f deploy/haproxy/haproxy.cfg");
        await().atMost(LIMIT).ignoreExceptions().until(() -> count(URI.create("http://" + listen), "any") == 0);

        killPrimaryUnderLoad("haproxy", Map.of("PROXY_URL", "http://" + listen));

        assertThat(proxy.isAlive()).isTrue();
    }

    /** Last, because HEALTH was once far behind when the broker was killed after a long load. See limits.md. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anOperatorHandlesTheLabInTheBrowser() throws Exception {
        var folder = Path.of(lab.addresses().folder());
        var drill = lab.command(List.of("drill", "run", "terminate-instance", "--yes", "--wait", "3m", "--file",
                folder.resolve("report.html").toString()));
        assertThat(drill.exitCode()).as(drill.output()).isZero();
        lab.startDashboard();
        var node = lab.masters().getLast();

        Browser.play("lab", lab.addresses().dashboardUrl().replaceFirst("/ui/.*", ""), folder,
                Map.of("a node dies", node::kill9, "the node returns", lab::restore, "Kafka dies", lab.broker()::kill9,
                        "Kafka returns", lab.broker()::start));

        assertThat(lab.command(List.of("switch", "search", "--unblock", "--reason", "test")).exitCode()).isZero();
    }

    /** @param mark names the documents of this run */
    private JsonNode killPrimaryUnderLoad(String mark, Map<String, String> variables) throws Exception {
        long recordsBefore = countRecords();
        var environment = new HashMap<>(variables);
        environment.put("MARK", mark);
        var load = start("load", environment, System.getProperty("user.home") + "/.cache/evenkeel/client-9/bin/python",
                "modules/lab/src/test/resources/clients/load.py");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(Files.readString(load.log())).contains("the load runs"));

        var stage = new Stage(lab, System.out::println);
        Scenario.KILL_PRIMARY.play(stage);
        Scenario.KILL_PRIMARY.playWayBack(stage);
        load.stop(LIMIT);

        var report = Json.tree(Files.readAllLines(load.log()).getLast());
        System.out.println(mark + ": " + report);
        assertThat(report.path("cluster").asText()).as(Files.readString(load.log())).isEqualTo("lab-primary");
        assertThat(report.at("/writes/failed").asInt()).isZero();
        int written = report.at("/writes/ok").asInt();
        for (var cluster : List.of(lab.primaryUrl(), lab.standby().url())) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(count(cluster, mark)).isPositive().isEqualTo(written));
        }
        long doubled = countRecords() - recordsBefore - written;
        System.out.println(mark + ": " + written + " writes acknowledged, 0 lost, " + doubled + " doubled");
        assertThat(doubled).isZero();
        return report;
    }

    private ChildProcess start(String name, Map<String, String> variables, String... command) {
        var environment = new HashMap<>(variables);
        environment.putAll(Map.of("SEARCH_URL", "http://" + lab.addresses().serviceName(), "SEARCH_DNS",
                "127.0.0.1:" + lab.dns().address().getPort(), "KAFKA_SERVERS", lab.addresses().bootstrapServers()));
        return processes.start(
                new ChildCommand(name, List.of(command), environment, ROOT, processes.folder().resolve(name + ".log")));
    }

    private static int count(URI cluster, String mark) {
        return Json.tree(Indices.call(cluster, "GET", "/products/_count?q=name:" + mark, "")).path("count").asInt();
    }

    private static long countRecords() {
        String topic = "evenkeel.writes.search.products";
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
