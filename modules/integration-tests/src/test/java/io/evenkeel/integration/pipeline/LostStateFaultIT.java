package io.evenkeel.integration.pipeline;

import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.KafkaEventLog;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.topology.run.Changelogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics, changelogs, groups and schema ids are lost under an armed {@code run}, which must repair them or page. */
@Tag("long")
@Tag("pipeline-faults")
final class LostStateFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Vantage VANTAGE = new Vantage("vantage-a", "zone-a");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));
    private static final List<String> CLUSTERS = List.of("primary", "standby");

    @TempDir
    Path directory;
    private final Topics topics = new Topics(SharedKafka.topicPrefix());
    private final AtomicLong counter = new AtomicLong();
    private PipelineBench bench;
    private ChildProcess run;
    private String config;
    private String healthCheck;
    private Hook hook;
    private Proof primary = Proof.SERVED;
    private Proof standby = Proof.SERVED;

    @BeforeEach
    void healthyClusters() throws Exception {
        bench = new PipelineBench(directory.resolve("bench"), topics, List.of());
        hook = new Hook();
        try (var route53 = bench.route53()) {
            healthCheck = PipelineBench.healthCheck(route53, "search");
        }
        config = directory.resolve("bench").resolve("run.yaml").toString();
        run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                CLUSTERS.stream()
                        .map(id -> """
                                - {id: %s, seeds: ["http://127.0.0.1:1"], health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}}
                                """
                                .formatted(id))
                        .collect(Collectors.joining()),
                """
                        services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                        decision: {armed: true, standbyHealthyFor: 0s, failOverAfter: 0s, facts: {use: off}}
                        """
                        .formatted(healthCheck) + hook.configuration(directory, "0s"));
        CLUSTERS.forEach(
                id -> send(topics.targets(), new HealthInput.ClusterExpected(new ClusterId(id), List.of(VANTAGE))));
        CLUSTERS.forEach(id -> send(topics.targets(), new NodeTarget(node(id), "i-" + id, "http://127.0.0.1:1",
                "zone-a", List.of("data"), null, List.of(VANTAGE), NodeTarget.Phase.EXPECTED)));
        var start = Instant.now();
        // A target counts as lost only once HEALTH is past it.
        until(fleet -> isReady(fleet)
                && fleet.progress().stream().allMatch(each -> each.evaluatedUpTo().isAfter(start.plusSeconds(4))));
    }

    @AfterEach
    void stop() throws IOException {
        Files.readAllLines(run.log())
                .stream()
                .filter(line -> line.contains("io.evenkeel") || line.contains("lost"))
                .forEach(System.out::println);
        bench.close();
        hook.close();
    }

    @Test
    void aDeadPrimaryFailsOverAfterHealthHasLostItsState() throws Exception {
        lose(List.of(Changelogs.health(topics)));

        failOver();
    }

    @Test
    void aServiceStaysOnItsStandbyWhateverElseIsLost() throws Exception {
        var others = new ArrayList<>(topics.all());
        others.removeAll(List.of(topics.policies(), topics.overrides()));
        lose(others);
        until(fleet -> isReady(fleet) && fleet.clusters().size() == 2 && fleet.clusterTarget("primary").isPresent());
        failOver();
        call(0, "hold", "standby", "--reason", "upgrade", "--config", config);

        lose(List.of(Changelogs.decision(topics), Changelogs.alert(topics), Changelogs.notifications(topics)));
        until(fleet -> fleet.decision().state().cluster(new ClusterId("primary")).state() == ClusterState.FAILED);

        try (var states = new RecordedEvents<>(bench.kafka(), topics.serviceStates(), bench.serdes().deserializer())) {
            await().atMost(LIMIT).until(() -> !states.seen().isEmpty() && isOnStandby(states.seen().getLast().event()));
            assertThat(states.seen().stream().map(seen -> isOnStandby(seen.event())).toList()).isSorted();
        }
        until(fleet -> fleet.decision().state().storedOverrides().values().size() == 1 && fleet.decision()
                .state()
                .services()
                .values()
                .stream()
                .anyMatch(service -> isOnStandby(service.status())));
        assertThat(moves()).isOne();
    }

    @Test
    void nothingIsDoneAfterOverridesOrPoliciesWereLostUntilAPersonArms() throws Exception {
        call(0, "hold", "*", "--by", "ann", "--reason", "upgrade", "--config", config);
        until(fleet -> fleet.decision()
                .state()
                .storedOverrides()
                .values()
                .stream()
                .anyMatch(OperatorOverride.Hold.class::isInstance));
        lose(List.of(topics.overrides()));
        var overrides = PipelineBench.overrides(config);
        assertThat(overrides.findValuesAsText("id")).contains(OverrideKeys.AFTER_LOSS_ID);
        assertThat(overrides.findValuesAsText("reason")).contains("upgrade")
                .anyMatch(reason -> reason.contains(topics.overrides().name()));
        awaitAlert(AlertName.RECORDS_LOST, topics.overrides().name());
        call(0, "release", "*", "--by", "ann", "--reason", "done", "--config", config);
        PipelineBench.arm(config);

        lose(List.of(topics.policies()));
        primary = Proof.GONE;
        until(fleet -> fleet.decision()
                .state()
                .faults()
                .values()
                .stream()
                .anyMatch(fault -> fault.judgement().verdict() == Verdict.DRY_RUN));
        assertThat(moves()).isZero();

        PipelineBench.arm(config);
        failOver();
    }

    @Test
    void nothingIsRepeatedAfterAllGroupsWereLost() throws Exception {
        failOver();
        run.stop(Duration.ofSeconds(30));
        try (var admin = Admin.create(bench.kafka().admin("test"))) {
            var groups = Stream.of("health", "decision", "alert", "actions").map(topics.prefix()::concat).toList();
            await().atMost(LIMIT).untilAsserted(() -> {
                admin.deleteConsumerGroups(groups)
                        .all()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .exceptionally(_ -> null)
                        .join();
                assertThat(admin.listGroups().all().get()).noneMatch(group -> groups.contains(group.groupId()));
            });
        }
        var restart = Instant.now();
        run = bench.evenkeel("again", List.of("run", "--config", config));
        until(fleet -> fleet.decision().asOf().isAfter(restart));

        assertThat(run.log()).content().doesNotContain("log has lost records");
        until(fleet -> fleet.service(new ServiceId("search")).filter(LostStateFaultIT::isOnStandby).isPresent());
        assertThat(moves()).isOne();
    }

    @Test
    void nothingIsRepeatedAfterTheOffsetsOfEveryGroupWentBack() throws Exception {
        failOver();
        until(_ -> sentAboutFailure("primary", "FIRING") > 0);
        primary = Proof.SERVED;
        until(_ -> sentAboutFailure("primary", "RESOLVED") > 0);
        run.stop(Duration.ofSeconds(30));
        var before = historyOfPrimary();

        assertThat(rewindEveryGroup()).contains("health", "decision", "alert", "actions", "channel-hook");
        run = PipelineBench.awaitRunning(bench.evenkeel("again", List.of("run", "--config", config)));
        // Each part handles the new failure only after all that it has read again.
        standby = Proof.GONE;
        until(_ -> sentAboutFailure("standby", "FIRING") > 0);
        await().atMost(LIMIT).until(() -> Files.readString(run.log()).contains("request skipped"));

        assertThat(historyOfPrimary()).isEqualTo(before);
        assertThat(hook.taken()).extracting(sent -> sent.path("incident").asText() + "#" + sent.path("sequence"))
                .doesNotHaveDuplicates();
        assertThat(moves()).isOne();
        assertThat(run.log()).content().doesNotContain("log has lost records");
    }

    /** How many notifications the receiver got with a ClusterFailed of this cluster and status. */
    private long sentAboutFailure(String cluster, String status) {
        return hook.taken()
                .stream()
                .flatMap(sent -> sent.path("alerts").valueStream())
                .filter(alert -> alert.at("/labels/name").asText().equals("ClusterFailed")
                        && alert.at("/labels/cluster").asText().equals(cluster)
                        && alert.path("status").asText().equals(status))
                .count();
    }

    /** What each part has published about the failure of the primary. */
    private List<Object> historyOfPrimary() {
        Predicate<Object> isAboutIt = event -> switch (event) {
            case ClusterTransition transition -> transition.cluster().value().equals("primary");
            case Alert alert -> alert.label("name").equals("ClusterFailed") && alert.label("cluster").equals("primary");
            case Notification sent -> sent.alerts()
                    .stream()
                    .anyMatch(alert -> alert.status() == Alert.Status.FIRING
                            && alert.label("name").equals("ClusterFailed") && alert.label("cluster").equals("primary"));
            case ActionRequest _,
                    ActionOutcome _ -> true;
            default -> false;
        };
        var events = new ArrayList<Object>();
        try (var log = new KafkaEventLog(bench.kafka(), "test",
                record -> bench.serdes().deserializer().deserialize(record.topic(), record.value()), LIMIT)) {
            for (var topic : List.of(topics.clusterTransitions(), topics.decisionInputs(), topics.actionRequests(),
                    topics.actionOutcomes(), topics.alerts(), topics.notifications())) {
                log.readNew(topic, new HashMap<>(), Long.MAX_VALUE,
                        record -> record.event().filter(isAboutIt).ifPresent(events::add));
            }
        }
        return events;
    }

    /** Asks Kafka for the groups, so that a new one is covered too. Returns their names without the prefix. */
    private List<String> rewindEveryGroup() throws Exception {
        var rewound = new ArrayList<String>();
        try (var admin = Admin.create(bench.kafka().admin("test"))) {
            for (var group : admin.listGroups().all().get()) {
                String id = group.groupId();
                if (id.startsWith(topics.prefix())) {
                    var offsets =
                            new HashMap<>(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata().get());
                    offsets.replaceAll((_, _) -> new OffsetAndMetadata(0));
                    if (!offsets.isEmpty()) {
                        await().atMost(LIMIT)
                                .ignoreExceptionsInstanceOf(ExecutionException.class)
                                .until(() -> admin.alterConsumerGroupOffsets(id, offsets).all().get() == null);
                        rewound.add(id.substring(topics.prefix().length()));
                    }
                }
            }
        }
        return rewound;
    }

    @Test
    void whatWouldStopAFailoverUnnoticedIsAPage() throws Exception {
        var file = Files.createFile(directory.resolve("bench").resolve("HOLD"));
        until(fleet -> !fleet.obstacles().isEmpty());
        assertThat(List.of(call(1, "status", "--config", config), call(1, "status", "--failover", "--config", config)))
                .allSatisfy(printed -> assertThat(printed).contains(file.getParent().getParent().toString()));
        var settings = bench.kafka().transactionalProducer("stuck", topics.prefix() + "stuck");
        settings.put("transaction.timeout.ms", "120000");
        try (var admin = Admin.create(bench.kafka().admin("test"));
                var stuck = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.incrementalAlterConfigs(Map.of(
                    new ConfigResource(ConfigResource.Type.TOPIC, topics.overrides().name()),
                    List.of(new AlterConfigOp(new ConfigEntry("cleanup.policy", "delete"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            stuck.initTransactions();
            stuck.beginTransaction();
            stuck.send(new ProducerRecord<>(topics.probeResults().name(), "primary", "text")).get();
            until(fleet -> fleet.obstacles().contains(RunProblems.openTransactions(List.of()).title()));
            stuck.abortTransaction();
        }
        awaitAlert(AlertName.TOPIC_WRONG, "kafka");
    }

    private void awaitAlert(AlertName name, String source) {
        until(fleet -> fleet.alerts()
                .stream()
                .anyMatch(alert -> alert.label(Labels.NAME).equals(name.label())
                        && alert.subject().endsWith("/" + source)));
    }

    @Test
    void statesAreWrittenAgainAfterTheRegistryWasRebuilt() throws Exception {
        long before = starts();
        bench.registry().stop();
        Files.delete(directory.resolve("bench").resolve("registry.json"));
        bench.registry().start();
        var shift = new Schema.Parser().parse("\"string\"");
        try (var registry = RegistryClient.of(Map.of("schema.registry.url", bench.registryUrl()))) {
            assertThat(registry.register("other", shift)).isOne();
        }
        await().atMost(LIMIT).until(() -> starts() > before);

        until(fleet -> fleet.clusters().size() == 2 && fleet.clusterTarget("primary").isPresent());
        PipelineBench.arm(config);
        failOver();
    }

    private static boolean isOnStandby(Object event) {
        return event instanceof ServiceStatus status && status.active().value().equals("standby");
    }

    private static boolean isReady(FleetView fleet) {
        var present = fleet.decision();
        return present.failover(present.policies().decision().services().getFirst())
                .decision()
                .verdict() == Verdict.ACT;
    }

    private void lose(List<TopicSpec<?>> lost) throws Exception {
        long before = starts();
        try (var admin = Admin.create(bench.kafka().admin("test"))) {
            admin.deleteTopics(lost.stream().map(TopicSpec::name).toList()).all().get();
        }
        await().atMost(LIMIT).failFast(() -> !run.isAlive()).until(() -> starts() > before);
    }

    private long starts() throws IOException {
        return Files.readAllLines(run.log()).stream().filter(line -> line.contains("pipeline runs")).count();
    }

    private void failOver() {
        var start = Instant.now();
        // HEALTH must have had an answer from the primary, or it would not call it dead.
        until(fleet -> fleet.cluster(new ClusterId("primary")).isPresent() && !fleet.age().isOld()
                && fleet.progress().stream().allMatch(each -> each.evaluatedUpTo().isAfter(start.plusSeconds(2))));
        primary = Proof.GONE;
        until(fleet -> fleet.service(new ServiceId("search")).filter(LostStateFaultIT::isOnStandby).isPresent());
        assertThat(moves()).isOne();
    }

    private int moves() {
        return bench.aws().journal().calls("UpdateHealthCheck").size();
    }

    /** Reports both clusters, as an agent would, until the condition holds. */
    private void until(Predicate<FleetView> condition) {
        try (var session = AdminSessions.open(ConfigFile.read(Path.of(config)));
                var serdes = new EventSerdes(ConfigFile.read(Path.of(config)).registry().settings());
                var agent = new EventPublisher(bench.kafka(), "test", serdes.serializer())) {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(ReadFailedException.class)
                    .until(() -> {
                        CLUSTERS.forEach(id -> agent.send(topics.probeResults(),
                                result(id, id.equals("primary") ? primary : standby)));
                        CLUSTERS.forEach(id -> agent.send(topics.probeResults(),
                                new ProbeResult.NodeProbed(node(id), "i-" + id, source(), ProbeResult.Purpose.SCHEDULED,
                                        new ProbeResult.Outcome.Success(), TIMING)));
                        return condition.test(session.fleet());
                    });
        }
    }

    private ProbeResult result(String cluster, Proof proof) {
        boolean works = proof == Proof.SERVED;
        return new ProbeResult.ClusterProbed(new ClusterId(cluster), source(),
                new ClusterView(3, works ? 3 : 0, proof,
                        works ? ClusterView.HealthStatus.GREEN : ClusterView.HealthStatus.UNKNOWN,
                        works ? ClusterView.Master.SEEN : ClusterView.Master.UNKNOWN, ""),
                TIMING);
    }

    private <V> void send(TopicSpec<V> topic, V event) {
        try (var publisher = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer())) {
            publisher.send(topic, event).toCompletableFuture().join();
        }
    }

    private static NodeId node(String cluster) {
        return new NodeId(new ClusterId(cluster), "d1");
    }

    private ProbeSource source() {
        return new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", counter.incrementAndGet());
    }
}
