package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.testkit.aws.PublishedZone;
import io.evenkeel.testkit.aws.PublishedZones;
import io.evenkeel.testkit.aws.ResourceRecordSet;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Case 249. The official clients write to a real node, directly and through a TCP load balancer. The launcher starts
 * {@code reset-connections}, whose {@code ss} needs root. There is no Kafka.
 */
@Tag("long")
@Tag("lab-drills")
final class ResetConnectionsClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Path CACHE = Path.of(System.getProperty("user.home"), ".cache/evenkeel");
    private static final Path CLIENTS = Path.of("src/test/resources/clients").toAbsolutePath();
    private static final String NAME = "shop.evenkeel.test";
    private static final String PRIMARY = "127.79.0.1";
    private static final String BALANCER = "127.79.0.2";
    private static final String STANDBY = "127.79.0.3";

    private final int port = FreePorts.find(List.of(PRIMARY, BALANCER, STANDBY));
    private final AtomicReference<String> active = new AtomicReference<>(PRIMARY);
    @AutoClose
    private LabProcesses processes;

    @BeforeEach
    void createDirectory() {
        processes = LabProcesses.over(LabDirectory.create());
    }

    @ParameterizedTest(name = "the primary hangs: {0}")
    @ValueSource(booleans = {true, false})
    void officialClientsLeaveTheOldClusterWithoutARestart(boolean hangs) throws Exception {
        var distribution = ElasticsearchDistribution.unpack(processes.directory());
        var primary = startNode("primary", PRIMARY, distribution);
        var standby = startNode("standby", STANDBY, distribution);
        Stream.of(primary, standby).forEach(ResetConnectionsClientIT::createIndex);
        startBalancer();
        var clients = Stream.concat(startClients("direct", PRIMARY), startClients("balanced", BALANCER)).toList();
        try (var dns = DnsServer.start(zones(), 0);
                var transport = new Socket(PRIMARY, primary.spec().transportPort());
                var fromTheNode = new Socket(PRIMARY, port, InetAddress.ofLiteral(PRIMARY), 0);
                var ofTheStandby = new Socket(STANDBY, port)) {
            var reset = startReset(dns);
            awaitOutput(reset, "HERE");
            clients.forEach(client -> awaitOutput(client, "written to primary"));

            if (hangs) {
                primary.pause();
            } else {
                Indices.call(primary.url(), "PUT", "/primary/_block/write", "");
            }
            moveDns();

            awaitMoves(clients);
            assertThat(List.of(transport, fromTheNode, ofTheStandby)).allMatch(ResetConnectionsClientIT::isOpen);
            awaitOutput(reset, "last=\"true\"");
        } finally {
            primary.kill9();
        }
    }

    @Test
    void itExitsIfItsTestResetChangesNothing() throws Exception {
        var ss = Files.writeString(processes.directory().resolve("ss"), "#!/bin/sh\n");
        assertThat(ss.toFile().setExecutable(true)).isTrue();

        var reset = launch(Map.of("PATH", processes.directory() + ":" + System.getenv("PATH")), "127.0.0.1:1");

        assertThat(reset.onExit().get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(reset.log()).content().contains("CAP_NET_ADMIN");
    }

    private ElasticsearchNode startNode(String name, String host, ElasticsearchDistribution distribution) {
        var node = new ElasticsearchNode(
                ElasticsearchNodeSpec.alone(name, name, host, port, FreePorts.find(List.of(host)), "a"), distribution,
                processes);
        node.start();
        return node;
    }

    /** The response to a write names this index, and so the cluster. */
    private static void createIndex(ElasticsearchNode node) {
        ElasticsearchHealth.awaitGreen(List.of(node), LIMIT, _ -> {});
        Indices.call(node.url(), "PUT", "/" + node.spec().name(), "{\"aliases\": {\"orders\": {}}}");
    }

    private void startBalancer() throws IOException {
        var config = Files.writeString(processes.directory().resolve("haproxy.cfg"), """
                listen primary
                    mode tcp
                    timeout connect 5s
                    timeout client 1h
                    timeout server 1h
                    bind %s:%d
                    server node %s:%2$d
                """.formatted(BALANCER, port, PRIMARY));
        start("haproxy", Map.of(), "sh", "-c", "PATH=$PATH:/usr/sbin; exec haproxy -f \"$0\"", config.toString());
    }

    private Stream<ChildProcess> startClients(String way, String address) throws IOException {
        String hosts = writeHosts(way, address).toString();
        String url = "http://" + NAME + ":" + port;
        return Stream.of(
                start("python-" + way, Map.of(), CACHE + "/client-9/bin/python", CLIENTS + "/unchanged.py", url, hosts),
                start("node-" + way, Map.of("NODE_PATH", CACHE + "/node/node_modules"), "node",
                        CLIENTS + "/unchanged.js", url, hosts),
                start("java-" + way, Map.of(), System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts, "-cp", System.getProperty("java.class.path"),
                        UnchangedApplication.class.getName(), url));
    }

    private Path writeHosts(String way, String address) throws IOException {
        var next = Files.writeString(processes.directory().resolve("hosts.new"), address + " " + NAME + "\n");
        return Files.move(next, next.resolveSibling("hosts-" + way), StandardCopyOption.ATOMIC_MOVE);
    }

    private void moveDns() throws IOException {
        active.set(STANDBY);
        writeHosts("direct", STANDBY);
        writeHosts("balanced", STANDBY);
    }

    private PublishedZones zones() {
        return new PublishedZones() {
            @Override
            public List<PublishedZone> zones() {
                return List.of(new PublishedZone("evenkeel.test.", List.of(new ResourceRecordSet(NAME + ".", "A",
                        Optional.empty(), Optional.empty(), 1, List.of(active.get()), Optional.empty()))));
            }

            @Override
            public boolean healthy(String healthCheckId) {
                return true;
            }
        };
    }

    private ChildProcess startReset(DnsServer dns) throws IOException {
        return launch(Map.of(), "127.0.0.1:" + dns.address().getPort());
    }

    private ChildProcess launch(Map<String, String> variables, String resolver) throws IOException {
        // Maven has just packaged everything. A second build would delete jars that other tests use.
        Files.writeString(Path.of("../cli/target/dist/built"), "");
        var environment = new HashMap<>(variables);
        environment.put("EVENKEEL_JAVA_HOME", System.getProperty("java.home"));
        return start("reset-connections", environment, Path.of("../../evenkeel").toAbsolutePath().toString(),
                "reset-connections", NAME, "--http", PRIMARY + ":" + port, "--this", PRIMARY, "--other", STANDBY,
                "--ttl", "1s", "--resolver", resolver);
    }

    private ChildProcess start(String name, Map<String, String> environment, String... command) {
        return processes.start(
                new ChildCommand(name, List.of(command), environment, processes.directory(), processes.log(name)));
    }

    /** Prints the figures for docs/start/applications.md. */
    private static void awaitMoves(List<ChildProcess> clients) {
        var movedAt = Instant.now();
        var staying = new ArrayList<>(clients);
        await().atMost(LIMIT).untilAsserted(() -> {
            for (var client : List.copyOf(staying)) {
                var lines = Files.readAllLines(client.log());
                if (lines.contains("written to standby")) {
                    staying.remove(client);
                    System.out.printf("%s moved after %s: %s%n", client.name(),
                            Duration.between(movedAt, Instant.now()),
                            lines.stream()
                                    .filter(line -> line.startsWith("failed"))
                                    .collect(Collectors.groupingBy(line -> line, Collectors.counting())));
                }
            }
            assertThat(staying).extracting(ChildProcess::name).isEmpty();
        });
    }

    private static void awaitOutput(ChildProcess process, String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(process.log()).content().contains(text));
    }

    private static boolean isOpen(Socket socket) {
        try {
            socket.setSoTimeout(1);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
