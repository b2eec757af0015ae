package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.kafka.KafkaCluster;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabPager;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.route53.model.RRType;

/**
 * Evenkeel as Terraform deploys it: three brokers of Amazon MSK's version and configuration, two {@code run} processes
 * and three agents. The service {@code direct} uses a health check, and {@code search} a CloudWatch alarm.
 */
final class Deployment implements AutoCloseable {

    static final Duration FAIL_OVER_AFTER = Duration.ofSeconds(20);
    static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String DIRECT_PRIMARY = "127.77.0.2";
    private static final String DIRECT_STANDBY = "127.78.1.2";
    private static final Path TERRAFORM = Path.of("../../deploy/terraform/examples/complete/kafka.tf");

    final LabProcesses processes;
    final KafkaCluster kafka;
    final SchemaRegistry registry;
    final AwsEndpoint aws =
            AwsEndpoint.start(AwsEndpointSettings.defaults().withHealthCheckSpeedup(1), InstanceLauncher.NONE);
    final DnsServer dns = DnsServer.start(aws.publishedZones(), 0);
    final LabReceiver receiver = new LabReceiver();
    final FakeSide directPrimary;
    final FakeSide searchPrimary;
    final Path config;
    /** The oldest first. It has DECISION and ALERT, because partitions stay where they are. */
    final Deque<Run> runs = new ArrayDeque<>();
    final List<ChildProcess> agents = new ArrayList<>();
    /** While this is set, requests to the registry get no answer. */
    final AtomicBoolean registryHangs = new AtomicBoolean();

    private final List<FakeSide> sides;
    private final LoadBalancer registryDoor;
    private int started;

    record Run(ChildProcess process, int port) {

        String read(String path) throws IOException, InterruptedException {
            try (var http = HttpClient.newHttpClient()) {
                return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Duration.ofSeconds(10))
                        .build(), HttpResponse.BodyHandlers.ofString()).body();
            }
        }
    }

    Deployment(Path directory) throws IOException {
        processes = LabProcesses.over(directory);
        kafka = startKafka();
        registry = new SchemaRegistry(directory.resolve("registry.json"));
        registry.start();
        int registryPort = FreePorts.find();
        registryDoor =
                new LoadBalancer("127.0.0.1", registryPort, () -> List.of(registry.url()), _ -> registryHangs.get());
        int port =
                FreePorts.find(List.of(LabPlan.balancerHost(), LabPlan.standbyHost(), DIRECT_PRIMARY, DIRECT_STANDBY));
        directPrimary = new FakeSide("direct-primary", DIRECT_PRIMARY, port);
        searchPrimary = new FakeSide("primary", LabPlan.balancerHost(), port);
        sides = List.of(directPrimary, new FakeSide("direct-standby", DIRECT_STANDBY, port), searchPrimary,
                new FakeSide("standby", LabPlan.standbyHost(), port));
        LabConfig.secret(directory.resolve("pager.key"), LabPager.ROUTING_KEY);
        config = Files.writeString(directory.resolve("evenkeel.yaml"), configuration(registryPort, port));
    }

    private KafkaCluster startKafka() throws IOException {
        String terraform = Files.readString(TERRAFORM);

        var settings = terraform.split("PROPERTIES", -1)[1].strip()
                .lines()
                .map(line -> line.strip().split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        // MSK allows these too. More threads would only compete for the cores.
        settings.putAll(Map.of("num.io.threads", "2", "num.network.threads", "1"));
        var cluster = KafkaCluster.stock(processes, settings);
        String version =
                System.getProperty("broker.version", terraform.split("kafka_version += \"", -1)[1].split("x", -1)[0]);
        for (var broker : cluster.brokers()) {
            assertThat(broker.version()).as("broker.version, or the version that Terraform creates")
                    .startsWith(version);
        }
        return cluster;
    }

    private String configuration(int registryPort, int healthPort) {
        var alarm = new AwsProvision(aws.uri(), LabPlan.REGION, healthPort, LabTimes.SHORT)
                .make(LabDnsStrategy.CLOUDWATCH_ALARM, receiver.snsEndpoint());
        String name = "direct." + LabPlan.DNS_ZONE;
        String check =
                new AwsProvision(aws.uri(), RRType.A, List.of(DIRECT_PRIMARY), DIRECT_STANDBY).addName(alarm, name);
        String resolver = "127.0.0.1:" + dns.address().getPort();
        return """
                kafka: {bootstrapServers: "%s", stateDirectory: %s}
                schemaRegistry: {url: "http://127.0.0.1:%d", autoRegister: true}
                vantages: [{name: a, zone: us-east-1a}, {name: b, zone: us-east-1b}, {name: c, zone: us-east-1c}]
                clusters: [%s]
                services:
                  - {name: direct, primary: direct-primary, standby: direct-standby, checkData: false,
                     dns: {strategy: health-check, healthCheckId: %s, hostedZoneId: %s, recordName: %s, resolver: "%s"}}
                  - {name: shop, primary: primary, standby: standby, checkData: false,
                     dns: {strategy: cloudwatch-alarm, region: %s, period: 30s, recordName: %s, primaryValues: [%s], standbyValues: [%s],
                           healthCheckIds: {primary: %s}, resolver: "%s"}}
                decision: {armed: true, failOverAfter: %ds, failOverCoolDown: 0s, standbyHealthyFor: 5s, facts: {use: off}}
                alerts:
                  channels: {pager: {type: pagerduty, url: "%s", routingKey: {file: %s}}}
                  route: {channels: [pager]}
                agent: {health: {enabled: false}, metrics: {enabled: false}}
                metrics:
                  port: ${METRICS_PORT:-0}
                """
                .formatted(kafka.bootstrapServers(), processes.directory().resolve("state"), registryPort,
                        sides.stream().map(FakeSide::configuration).collect(Collectors.joining(", ")), check,
                        alarm.hostedZoneId(), name, resolver, LabPlan.STANDBY_REGION, LabPlan.DNS_NAME,
                        LabPlan.balancerHost(), LabPlan.standbyHost(), alarm.healthCheckId(), resolver,
                        FAIL_OVER_AFTER.toSeconds(), receiver.pagerUrl(), processes.directory().resolve("pager.key"));
    }

    /** Starts each process that does not run. */
    void startMissing() {
        kafka.brokers().stream().filter(broker -> !broker.isAlive()).forEach(KafkaBroker::start);
        runs.removeIf(run -> !run.process().isAlive());
        while (runs.size() < 2) {
            runs.add(startRun(config));
        }
        for (int zone = 0; zone < 3; zone++) {
            if (zone == agents.size()) {
                agents.add(startAgent(zone));
            } else if (!agents.get(zone).isAlive()) {
                agents.set(zone, startAgent(zone));
            }
        }
    }

    Run startRun(Path file) {
        int port = FreePorts.find();
        return new Run(start("run", port, "run", "--config", file.toString()), port);
    }

    private ChildProcess startAgent(int zone) {
        return start("agent", 0, "agent", "--config", config.toString(), "--vantage", "abc".substring(zone, zone + 1));
    }

    private ChildProcess start(String kind, int metricsPort, String... arguments) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms128m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-Djava.io.tmpdir=" + processes.directory(), "-Dlogback.configurationFile=logback.xml", "-cp",
                System.getProperty("java.class.path"), Evenkeel.class.getName()));
        command.addAll(List.of(arguments));
        String name = kind + "-" + ++started;
        return processes.start(new ChildCommand(name, command,
                Map.of("AWS_ENDPOINT_URL", aws.uri().toString(), "AWS_REGION", LabPlan.REGION, "AWS_ACCESS_KEY_ID",
                        "lab", "AWS_SECRET_ACCESS_KEY", "lab", "AWS_EC2_METADATA_DISABLED", "true",
                        "EVENKEEL_KAFKA_LOG_LEVEL", "INFO", "METRICS_PORT", Integer.toString(metricsPort)),
                processes.directory(), processes.log(name)));
    }

    /** Runs a command in this process, which saves the start of a JVM. */
    CommandResult call(String line) {
        String[] arguments = (line + " --config " + config).split(" ", -1);
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        return new CommandResult(
                Evenkeel.commandLine(arguments, AdminSessions::open).setOut(out).setErr(out).execute(arguments),
                printed.toString());
    }

    /** Repeats a command until it succeeds. */
    void awaitSuccess(String line) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            var result = call(line);
            assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
        });
    }

    void awaitReady(String service) {
        for (var run : runs) {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(run.read("/ready")).isEqualTo("ready\n"));
        }
        awaitSuccess("status --failover " + service);
    }

    @Override
    public void close() {
        kafka.close();
        processes.close();
        sides.forEach(FakeSide::close);
        registryDoor.close();
        registry.close();
        receiver.close();
        dns.close();
        aws.close();
    }
}
