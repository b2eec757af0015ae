package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheckType;

/** Kafka, a schema registry and an AWS endpoint, for tests that start {@code evenkeel run}. */
final class PipelineBench implements AutoCloseable {

    /** The property with the URL of a registry to use instead of our own. The part {@code apicurio} sets it. */
    private static final String OTHER_REGISTRY = "registry.url";

    private final LabProcesses processes;
    private final Topics topics;
    private final @Nullable KafkaBroker ownBroker;
    private final SchemaRegistry registry;
    private final String registryUrl;
    private final AwsEndpoint aws;
    private final KafkaSettings kafka;
    private final EventSerdes serdes;
    private final EventPublisher publisher;
    private final List<String> clusters;
    private final int metricsPort = FreePorts.find();
    private String discoveryInterval = "1h";
    private String accessKey = "test";

    /**
     * Uses the broker that all tests share.
     *
     * @param directory is created, and deleted by {@link #close}
     * @param topics from {@link SharedKafka#topicPrefix}, deleted by {@link #close}
     * @param clusters ids of clusters in which one failure makes a node DOWN and one success makes it UP
     */
    PipelineBench(Path directory, Topics topics, List<String> clusters) throws IOException {
        this(directory, topics, clusters, InstanceLauncher.NONE);
    }

    /** The same with an AWS endpoint that starts instances. */
    PipelineBench(Path directory, Topics topics, List<String> clusters, InstanceLauncher launcher) throws IOException {
        this(directory, topics, clusters, null, launcher);
    }

    /** The same with a broker of its own, which {@link #startBroker} starts. */
    static PipelineBench withoutBroker(Path directory, List<String> clusters) throws IOException {
        return withoutBroker(directory, clusters, InstanceLauncher.NONE);
    }

    /** The same with an AWS endpoint that starts instances. */
    static PipelineBench withoutBroker(Path directory, List<String> clusters, InstanceLauncher launcher)
            throws IOException {
        return new PipelineBench(directory, new Topics(), clusters, Map.of(), launcher);
    }

    /** The same with settings that override those of the lab's broker. */
    static PipelineBench withoutBroker(Path directory, Map<String, String> brokerSettings) throws IOException {
        return new PipelineBench(directory, new Topics(), List.of(), brokerSettings, InstanceLauncher.NONE);
    }

    /** @param brokerSettings null for the shared broker */
    private PipelineBench(Path directory, Topics topics, List<String> clusters,
            @Nullable Map<String, String> brokerSettings, InstanceLauncher launcher) throws IOException {
        Files.createDirectories(directory);
        this.topics = topics;
        this.clusters = clusters;
        processes = LabProcesses.over(directory);
        ownBroker = brokerSettings == null ? null : new KafkaBroker(processes, brokerSettings);
        registry = new SchemaRegistry(directory.resolve("registry.json"));
        registry.start();
        registryUrl = System.getProperty(OTHER_REGISTRY, registry.url().toString());
        aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), launcher);
        kafka = new KafkaSettings(Map.of("bootstrap.servers",
                ownBroker == null ? SharedKafka.bootstrapServers() : ownBroker.bootstrapServers()));
        serdes = new EventSerdes(Map.of("schema.registry.url", registryUrl, "auto.register.schemas", "true"));
        publisher = new EventPublisher(kafka, "test", serdes.serializer());
    }

    /**
     * For a test that needs what discovery finds, because any round can time out. Otherwise discovery runs only once,
     * so that it does not change the targets that a test publishes.
     */
    void repeatDiscovery() {
        discoveryInterval = "2s";
    }

    void startBroker() {
        Objects.requireNonNull(ownBroker).start();
    }

    void killBroker() {
        Objects.requireNonNull(ownBroker).kill9();
    }

    SchemaRegistry registry() {
        return registry;
    }

    /** The URL of the registry that the processes use. */
    String registryUrl() {
        return registryUrl;
    }

    AwsEndpoint aws() {
        return aws;
    }

    /** Creates what a test needs at the AWS endpoint. The test closes it. */
    Route53Client route53() {
        return Route53Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .endpointOverride(aws.uri())
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("lab", "lab")))
                .build();
    }

    /** Creates a health check that a failover can invert, and returns its id. */
    static String healthCheck(Route53Client route53, String reference) {
        return route53.createHealthCheck(request -> request.callerReference(reference)
                .healthCheckConfig(check -> check.type(HealthCheckType.CALCULATED)
                        .healthThreshold(0)
                        .childHealthChecks(List.of())))
                .healthCheck()
                .id();
    }

    KafkaSettings kafka() {
        return kafka;
    }

    EventSerdes serdes() {
        return serdes;
    }

    EventPublisher publisher() {
        return publisher;
    }

    /** Returns when the broker has the event. For a target, it also calls {@link #awaitTargetsRead}. */
    void publish(TopicSpec<?> topic, Object event) {
        publisher.send(topic.carrying(Object.class), event).toCompletableFuture().join();
        if (topic.equals(topics.targets())) {
            awaitTargetsRead();
        }
    }

    /**
     * Waits until HEALTH has read all targets. Kafka keeps no order between two topics, and HEALTH ignores a result
     * that it reads before its target. An agent would repeat that result, but most tests send it only once. Does not
     * wait for a HEALTH that starts later, because it reads the stored records of both topics in the order of their
     * times.
     */
    void awaitTargetsRead() {
        try (var admin = Admin.create(kafka.admin("test"))) {
            await().atMost(Duration.ofMinutes(2))
                    .pollDelay(Duration.ZERO)
                    .until(() -> !isHealthRunning(admin) || hasHealthReadTargets(admin));
        }
    }

    private boolean isHealthRunning(Admin admin) throws Exception {
        return admin.listGroups()
                .all()
                .get()
                .stream()
                .anyMatch(group -> group.groupId().equals(healthGroup())
                        && !group.groupState().equals(Optional.of(GroupState.EMPTY)));
    }

    private boolean hasHealthReadTargets(Admin admin) throws Exception {
        var latest = IntStream.range(0, topics.targets().partitions())
                .mapToObj(partition -> new TopicPartition(topics.targets().name(), partition))
                .collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest()));
        var ends = admin.listOffsets(latest).all().get();
        var read = admin.listConsumerGroupOffsets(healthGroup()).partitionsToOffsetAndMetadata().get();
        return ends.entrySet()
                .stream()
                .allMatch(end -> read.getOrDefault(end.getKey(), new OffsetAndMetadata(0)).offset() >= end.getValue()
                        .offset());
    }

    private String healthGroup() {
        return topics.prefix() + "health";
    }

    /** Publishes results about node n1 of a cluster. */
    NodeReports reports(String cluster) {
        return new NodeReports(this, topics, cluster);
    }

    /** Metrics of the first process: all get the same port. */
    String metrics() throws IOException, InterruptedException {
        return read("/metrics");
    }

    /** Why the first process is not ready, or {@code ready}. */
    String readiness() throws IOException, InterruptedException {
        return read("/ready").strip();
    }

    private String read(String path) throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + metricsPort + path)).build();
            return http.send(request, BodyHandlers.ofString()).body();
        }
    }

    /** Starts {@code evenkeel run}. */
    ChildProcess run(String name) throws IOException {
        return runWith(name, "");
    }

    /** The same, with more configuration keys. */
    ChildProcess runWith(String name, String more) throws IOException {
        return run(name, "{name: %s, zone: %s}".formatted(NodeReports.VANTAGE.name(), NodeReports.VANTAGE.zone()),
                clusters.stream().map(PipelineBench::cluster).collect(Collectors.joining("\n")),
                "decision: {armed: false}\n" + more);
    }

    /** The same, with these items of {@code vantages} and {@code clusters}. */
    ChildProcess run(String name, String vantages, String clusterItems) throws IOException {
        return run(name, vantages, clusterItems, "decision: {armed: false}");
    }

    /** The same, with the keys {@code decision} and {@code services}. */
    ChildProcess run(String name, String vantages, String clusterItems, String decision) throws IOException {
        var run = evenkeel(name, List.of(
                "run", "--config", Files
                        .writeString(processes.directory().resolve(name + ".yaml"),
                                configuration(vantages, clusterItems, decision), UTF_8)
                        .toString()));
        if (decision.contains("armed: true")) {
            awaitRunning(run);
            arm(processes.directory().resolve(name + ".yaml").toString());
        }
        return run;
    }

    static ChildProcess awaitRunning(ChildProcess run) {
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
        return run;
    }

    /** On empty topics, Evenkeel starts in dry run whatever its file says. */
    static void arm(String config) {
        call(0, "arm", "*", "--reason", "new topics", "--config", config);
    }

    /** Starts a class of the test as a process that logs to {@code <name>.log}. */
    ChildProcess java(String name, Class<?> main, String... arguments) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return processes.start(new ChildCommand(name, command, Map.of(), processes.directory(),
                processes.directory().resolve(name + ".log")));
    }

    /** Starts a command of {@code evenkeel} as a process. */
    ChildProcess evenkeel(String name, List<String> arguments) {
        return evenkeel(name, arguments, Map.of("AWS_ENDPOINT_URL", aws.uri().toString(), "AWS_REGION", "us-east-1",
                "AWS_ACCESS_KEY_ID", accessKey, "AWS_SECRET_ACCESS_KEY", "test", "AWS_EC2_METADATA_DISABLED", "true"));
    }

    /** Sets the access key of the processes that start from now on. */
    void signWith(String key) {
        accessKey = key;
    }

    /** The same with other environment variables. */
    ChildProcess evenkeel(String name, List<String> arguments, Map<String, String> environment) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"),
                Evenkeel.class.getName()));
        command.addAll(arguments);
        return processes.start(new ChildCommand(name, command, environment, processes.directory(),
                processes.directory().resolve(name + ".log")));
    }

    /**
     * Runs a command in this process, which saves the start of a JVM.
     *
     * @return its output
     */
    static String call(int exit, String... arguments) {
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        int code = Evenkeel.commandLine(arguments, AdminSessions::open).setOut(out).setErr(out).execute(arguments);
        assertThat(code).as(printed.toString()).isEqualTo(exit);
        return printed.toString();
    }

    /** Runs a command with {@code --output json}, and returns its standard output. */
    static JsonNode json(int exit, String... arguments) {
        var all = Stream.concat(Stream.of(arguments), Stream.of("--output", "json")).toArray(String[]::new);
        var out = new StringWriter();
        var errors = new StringWriter();
        int code = Evenkeel.commandLine(all, AdminSessions::open)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(errors, true))
                .execute(all);
        assertThat(code).as("%s%s", errors, out).isEqualTo(exit);
        return Json.tree(out.toString());
    }

    /** The overrides that {@code evenkeel status} lists. Its exit code depends on the alerts, so it is ignored. */
    static JsonNode overrides(String config) {
        String[] arguments = {"status", "--output", "json", "--config", config};
        var out = new StringWriter();
        Evenkeel.commandLine(arguments, AdminSessions::open).setOut(new PrintWriter(out, true)).execute(arguments);
        return Json.tree(out.toString()).required("overrides");
    }

    /** The names of the alerts that {@code evenkeel alerts} lists. */
    static List<AlertName> firingAlerts(String config) {
        return json(0, "alerts", "--config", config).valueStream()
                .map(firing -> AlertName.ofLabel(firing.at("/alert/labels/name").asText()))
                .toList();
    }

    private String configuration(String vantages, String clusterItems, String decision) {
        return """
                kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1, stateDirectory: %s}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [%s]
                clusters:
                %s
                %s
                discoveryInterval: %s
                actions: {home: %s}
                metrics: {port: %d}
                """.formatted(kafka.bootstrapServers(), topics.prefix(), processes.directory().resolve("state"),
                registryUrl, vantages, clusterItems, decision, discoveryInterval, processes.directory(), metricsPort);
    }

    private static String cluster(String id) {
        return """
                  - id: %s
                    seeds: ["http://127.0.0.1:1"]
                    probe: {interval: 2s, timeout: 1s}
                    health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, staleAfter: 2m, flapping: {high: 1000, low: 999}}\
                """
                .formatted(id)
                .indent(2)
                .stripTrailing();
    }

    @Override
    public void close() {
        publisher.close();
        serdes.close();
        processes.close();
        aws.close();
        registry.close();
        if (ownBroker == null) {
            SharedKafka.delete(name -> name.startsWith(topics.prefix()));
        }
    }
}
