package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.state.Tables;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.server.access.ClusterNeeds;
import io.evenkeel.server.access.ClusterRole;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.jspecify.annotations.Nullable;

/** A service whose indices are those of a {@link Shop}, with real writers. The test plays DECISION. */
final class ShopService implements AutoCloseable {

    /** The reason in each permit that prevents an automatic rewind. */
    static final String HOLD = "alex holds the service";

    private final Shop shop;
    private final ShopCommands commands;
    private final Path directory;
    private final Path file;
    private ReplicatedService service;
    private final EventSerdes serdes;
    private final EventPublisher publisher;
    private final KafkaSettings kafka;
    private final Topics topics;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile ServiceStatus status;

    ShopService(Shop shop, TwoClusters clusters, String brokers, URI registry)
            throws IOException, InterruptedException {
        this.shop = shop;
        commands = new ShopCommands(shop, clusters);
        status = status(PRIMARY, RewindPermit.AUTOMATIC);
        directory = clusters.processes().directory();
        file = Files.writeString(directory.resolve(shop.name + ".yaml"), shop
                .expand("""
                        kafka: {bootstrapServers: '%s', topicPrefix: @., replicationFactor: 1}
                        schemaRegistry: {url: '%s', autoRegister: true}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: primary, seeds: ['%s'], %s}, {id: standby, seeds: ['%s'], %s}]
                        services: [{name: @, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                          indices: [{name: '@*', syncedBy: replication, maxLag: 15s}]}]
                        writer: {clusters: {primary: {%s}, standby: {%s}}, metrics: {port: 0}}
                        """)
                .formatted(brokers, registry, shop.source, access(clusters, PRIMARY), shop.target,
                        access(clusters, STANDBY), credentials(clusters, PRIMARY), credentials(clusters, STANDBY)));
        var config = ConfigFile.read(file);
        for (var cluster : config.clusters()) {
            if (clusters.certificate(cluster.id()).isPresent()) {
                createKeys(new ClusterNeeds(config, cluster));
            }
        }
        service = WriterSetup.forReading(config, WriterSetup.replicated(config).getFirst());
        kafka = new KafkaSettings(config.kafka().clientSettings());
        topics = new Topics(config.kafka().topicPrefix());
        try (var admin = Admin.create(kafka.admin("test"))) {
            TopicBootstrap.ensure(admin, List.of(topics.serviceStates()), (short) 1, TopicBootstrap.NO_LIMIT, _ -> {});
        }
        serdes = new EventSerdes(config.registry().settings());
        publisher = new EventPublisher(kafka, "test", serdes.serializer());
        var _ = timer.scheduleWithFixedDelay(() -> {
            var _ = publisher.send(topics.serviceStates(), status);
        }, 0, 2, TimeUnit.SECONDS);
    }

    private String access(TwoClusters clusters, ClusterId cluster) {
        return clusters.certificate(cluster)
                .map(file -> key(cluster, ClusterRole.AGENT) + ", caCertificate: " + file)
                .orElse(clusters.auth());
    }

    private String credentials(TwoClusters clusters, ClusterId cluster) {
        return clusters.certificate(cluster)
                .map(_ -> key(cluster, ClusterRole.WRITER) + ", manage: {" + key(cluster, ClusterRole.MANAGE) + "}")
                .orElse(clusters.auth());
    }

    private String key(ClusterId cluster, ClusterRole role) {
        return "apiKey: {file: " + keyFile(cluster, role) + "}";
    }

    private Path keyFile(ClusterId cluster, ClusterRole role) {
        return directory.resolve(shop.name + "-" + cluster + "-" + role + ".key");
    }

    /**
     * With the privileges that {@code evenkeel prepare} would give them. Elasticsearch reads a question as a role too.
     */
    private void createKeys(ClusterNeeds needs) throws IOException {
        var cluster = needs.cluster().id();
        for (var role : List.of(ClusterRole.AGENT, ClusterRole.WRITER, ClusterRole.MANAGE)) {
            var file = Files.createFile(keyFile(cluster, role),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, shop.createKey(cluster, needs.privileges(role).asQuestion()));
        }
    }

    private ServiceStatus status(ClusterId active, RewindPermit permit) {
        return new ServiceStatus(new ServiceId(shop.name), active, new ServicePhase.Stable(), Instant.now(), 1)
                .with(permit);
    }

    void moveTo(ClusterId active, RewindPermit.Mode mode) {
        publish(status(active, permit(mode)));
    }

    /** Publishes a move that Evenkeel has seen, which a planned switch may have verified. */
    void moveTo(ClusterId active, RewindPermit.Mode mode, TrafficMove move) {
        publish(status(active, permit(mode)).withMove(move));
    }

    /** Changes the permit, but not the move. */
    void permitRewind(RewindPermit.Mode mode) {
        publish(status.with(permit(mode)));
    }

    private static RewindPermit permit(RewindPermit.Mode mode) {
        return new RewindPermit(mode, mode == RewindPermit.Mode.AUTOMATIC ? null : HOLD);
    }

    private void publish(ServiceStatus next) {
        status = next;
        publisher.send(topics.serviceStates(), next).toCompletableFuture().join();
    }

    /** Replaces the entries of {@code indices}. A running writer keeps the old ones. */
    void editIndices(String entries) throws IOException {
        Files.writeString(file,
                Files.readString(file).replaceFirst("indices: .*", shop.expand("indices: [" + entries + "]}]")));
        var config = ConfigFile.read(file);
        service.close();
        service = WriterSetup.forReading(config, WriterSetup.replicated(config).getFirst());
    }

    DecisionPolicy.Service policy() {
        return service.service();
    }

    ChildProcess startWriter() {
        return commands.launch(List.of("writer", "--config", file.toString()));
    }

    /** Starts a writer that reaches the primary only through this URL. */
    ChildProcess startWriter(URI primary) throws IOException {
        var own = Files.writeString(Files.createTempFile(directory, shop.name, ".yaml"),
                Files.readString(file).replace(shop.source.toString(), primary.toString()));
        return commands.launch(List.of("writer", "--config", own.toString()));
    }

    /** The consumer group of the writers. */
    ConsumerGroupDescription describeGroup() throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(kafka.admin("test"))) {
            String group = topics.replicationGroup();
            return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        }
    }

    /** Collects the problems that the writers report. The caller closes it. */
    TopicReader followProblems(Consumer<ProblemReported> listener) {
        return TopicReader.fromBeginning(kafka, "test", serdes.deserializer())
                .follow(topics.problems(), entry -> Optional.ofNullable(entry.value()).ifPresent(listener))
                .start();
    }

    /**
     * Returns whether the cluster could take over. The agents find documents in both clusters, so the writer's report
     * decides.
     *
     * @param diedAt since when the primary has been FAILED; null if it is not
     */
    DataVerdict judge(ClusterId survivor, @Nullable Instant diedAt) {
        var comparisons = new Comparisons(new Tables());
        var reading = read(survivor);
        var now = reading.readAt();
        var some = new IndexData.Documents(1, null);
        var indices = List.of(new IndexData(policy().replicated().getFirst().name(), true, some, some, null));
        var sides = Stream.of(PRIMARY, STANDBY).map(cluster -> new DataComparison.Side(cluster, indices, List.of()));
        comparisons.add(new DataComparison(policy().id(), Duration.ZERO, sides.toList(), null), null, now);
        comparisons.add(reading, now);
        if (diedAt != null) {
            comparisons.noteOutage(new ClusterTransition(PRIMARY, ClusterState.HEALTHY, ClusterState.FAILED, diedAt, 2,
                    1, diedAt, "dead", Voters.of(3, 1), List.of(), List.of(), "r1"));
        }
        return comparisons.about(policy(), survivor, now).judge(Strictness.LEAVE_FAILED);
    }

    ReplicationReading read(ClusterId cluster) {
        return service.read(cluster, InstantSource.system());
    }

    void awaitState(ClusterId cluster, ReplicationReading.State state) {
        awaitState(cluster, state, "");
    }

    /** @param problem a value that the reported problem must name, such as an index or {@link #HOLD} */
    void awaitState(ClusterId cluster, ReplicationReading.State state, String problem) {
        await().atMost(Shop.LIMIT).untilAsserted(() -> {
            var reading = read(cluster);
            assertThat(reading.state() + ": " + reading.problem()).as(shop.log())
                    .startsWith(state.name())
                    .contains(problem);
        });
    }

    /** As a planned switch waits, and until the report says the same. */
    void awaitCaughtUp(ClusterId cluster) {
        var began = Instant.now();
        await().atMost(Shop.LIMIT).untilAsserted(() -> {
            var reading = read(cluster);
            assertThat(reading.data()).as("%s%n%s", reading, shop.log()).isNotNull().satisfies(data -> {
                assertThat(data.flaws())
                        .noneMatch(flaw -> flaw.cause().precedesLag() || flaw.cause() == ReplicatedData.Cause.UNKNOWN);
                assertThat(data.lags())
                        .allMatch(lag -> lag.writesAsOf().isAfter(began) && lag.deletesAsOf().isAfter(began));
            });
            assertThat(readCaughtUp(cluster)).isInstanceOf(CallResult.Done.class);
        });
    }

    CallResult readCaughtUp(ClusterId cluster) {
        return service.readCaughtUp(service.service().other(cluster));
    }

    /** Runs it in this JVM. In the line and in the output, {@code @} is the name of the service and of its indices. */
    String command(int exitCode, String line) {
        return commands.execute(exitCode, List.of(shop.expand(line + " --config " + file).split(" ", -1)));
    }

    /** Returns the result of {@code evenkeel rewind} as JSON. */
    JsonNode rewind(int exitCode, String options) {
        return Json.tree(command(exitCode, "rewind @ --output json" + options));
    }

    /** The listed writes, such as {@code 1:PENDING a:MISSING}. */
    String unreplicated(int exitCode, String options) {
        return Json.tree(command(exitCode, "rewind recover @ --output json" + options))
                .path("writes")
                .valueStream()
                .map(write -> write.path("id").asText() + ":" + write.path("state").asText())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        try (serdes; publisher) {
            service.close();
        }
    }
}
