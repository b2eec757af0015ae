package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries what stops and limits actions on the real pipeline. Each failure ends a machine or moves traffic as soon as the
 * stop ends, so nothing else has prevented it.
 */
final class StopsIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Vantage VANTAGE = new Vantage("vantage-a", "zone-a");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));
    private static final String BRAKE = "brake: {incidents: 1000}, ";
    private static final String UNLIMITED = "limits: {atOnce: 1000, perZone: 1000}, " + BRAKE;
    private static final String ALWAYS = "standbyProof: 0s, failOverAfter: 0s, facts: {use: off}";
    private static final AtomicLong COUNTER = new AtomicLong();

    @TempDir
    static Path folder;

    private static PipelineBench bench;
    private static EventPublisher publisher;
    private static RecordedEvents<Object> inputs;
    private static RecordedEvents<Object> decisions;
    private static RecordedEvents<Object> outcomes;
    private static Path config;
    /** Instance ids by cluster. */
    private static final Map<String, List<String>> INSTANCES = new HashMap<>();

    /** Orders by people. Each has a cluster of its own. */
    enum Order {
        HOLD("hold", "hold CLUSTER"),
        HOLD_OF_A_NODE("hold", "hold CLUSTER/d0"),
        HOLD_OF_EVERYTHING("hold", "hold '*'"),
        MAINTENANCE("maintenance", "maintenance CLUSTER"),
        DISARM("disarm", "disarm CLUSTER replace"),
        DISARM_OF_EVERYTHING("disarm", "disarm '*'"),
        BRAKE("brake", "brake");

        private final String gate;
        private final String command;

        Order(String gate, String command) {
            this.gate = gate;
            this.command = command;
        }
    }

    /** Settings under {@code decision}. Each has a cluster of its own. */
    enum Setting {
        DRY_RUN("armed", "armed: false, actAfter: 0s, " + UNLIMITED),
        APPROVAL("approval", "armed: true, actAfter: 0s, approval: [replace], " + UNLIMITED),
        ACT_AFTER("act-after", "armed: true, actAfter: 1h, " + UNLIMITED),
        AT_ONCE("at-once", "armed: true, actAfter: 0s, limits: {atOnce: 1, perZone: 1000}, " + BRAKE),
        PER_ZONE("per-zone", "armed: true, actAfter: 0s, limits: {atOnce: 1000, perZone: 1}, " + BRAKE);

        private final String gate;
        private final String yaml;

        Setting(String gate, String yaml) {
            this.gate = gate;
            this.yaml = yaml;
        }
    }

    private static String cluster(Enum<?> stop) {
        return stop.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @BeforeAll
    static void healthyClusters() throws Exception {
        bench = new PipelineBench(folder.resolve("bench"), TOPICS, List.of(), new InstancesWithoutProcess());
        var clusters = Stream.concat(Stream.of("free", "file", "storm", "primary", "standby"),
                Stream.of(Order.values(), Setting.values()).flatMap(Stream::of).map(StopsIT::cluster)).toList();
        var run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                clusters.stream().map(StopsIT::clusterItem).collect(Collectors.joining()),
                """
                        services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                        decision: {armed: true, approval: [failover], actAfter: 0s, %s%s}
                        """
                        .formatted(createHealthCheck(), UNLIMITED, ALWAYS));
        config = folder.resolve("bench").resolve("run.yaml");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
        publisher = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer());
        inputs = new RecordedEvents<>(bench.kafka(), TOPICS.decisionInputs(), bench.serdes().deserializer());
        decisions = new RecordedEvents<>(bench.kafka(), TOPICS.decisions(), bench.serdes().deserializer());
        outcomes = new RecordedEvents<>(bench.kafka(), TOPICS.actionOutcomes(), bench.serdes().deserializer());
        for (String cluster : clusters) {
            start(cluster);
        }
        // A replacement in progress, for the limits.
        dies("free", 0);
        awaitReplaced("free", 0);
    }

    private static String createHealthCheck() {
        try (var route53 = bench.route53()) {
            return PipelineBench.healthCheck(route53, "search");
        }
    }

    private static String clusterItem(String id) {
        return """
                  - id: %s
                    seeds: ["http://127.0.0.1:1"]
                    health: {failureThreshold: 1, recoveryThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}
                """.formatted(id).indent(2);
    }

    private static void start(String cluster) throws Exception {
        bench.aws()
                .defineGroup(new AutoScalingGroupSpec(cluster, 3, 3, 3, List.of("zone-1"), Duration.ZERO, Map.of()))
                .get(30, TimeUnit.SECONDS);
        INSTANCES.put(cluster, bench.aws().instances(cluster).stream().map(instance -> instance.id()).toList());
        send(TOPICS.targets(), new HealthInput.ClusterExpected(new ClusterId(cluster), List.of(VANTAGE)));
        for (int node = 0; node < 3; node++) {
            send(TOPICS.targets(), new NodeTarget(id(cluster, node), instance(cluster, node), "http://127.0.0.1:1",
                    "zone-1", List.of("data"), cluster, List.of(VANTAGE), NodeTarget.Phase.EXPECTED));
            report(cluster, node, new ProbeResult.Outcome.Success());
        }
        report(cluster, Proof.SERVED);
    }

    private static NodeId id(String cluster, int node) {
        return new NodeId(new ClusterId(cluster), "d" + node);
    }

    private static String instance(String cluster, int node) {
        return INSTANCES.getOrDefault(cluster, List.of()).get(node);
    }

    private static ProbeSource source() {
        return new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", COUNTER.incrementAndGet());
    }

    private static void report(String cluster, int node, ProbeResult.Outcome outcome) throws Exception {
        send(TOPICS.probeResults(), new ProbeResult.NodeProbed(id(cluster, node), instance(cluster, node), source(),
                ProbeResult.Purpose.SCHEDULED, outcome, TIMING));
    }

    private static void report(String cluster, Proof proof) throws Exception {
        boolean works = proof == Proof.SERVED;
        send(TOPICS.probeResults(),
                new ProbeResult.ClusterProbed(new ClusterId(cluster), source(),
                        new ClusterView(3, works ? 3 : 0, proof,
                                works ? ClusterView.Colour.GREEN : ClusterView.Colour.UNKNOWN,
                                works ? ClusterView.Master.SEEN : ClusterView.Master.UNKNOWN, ""),
                        TIMING));
    }

    private static void send(TopicSpec topic, Object event) throws Exception {
        publisher.send(topic, event).toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() {
        inputs.close();
        decisions.close();
        outcomes.close();
        publisher.close();
        bench.close();
    }

    private static void dies(String cluster, int node) throws Exception {
        report(cluster, node, new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "connection refused"));
    }

    private static String paste(String command) {
        var words = new ArrayList<>(PrintedCommands.words(command.replace("NAME", "ann").replace("TEXT", "r")));
        words.addAll(List.of("--config", config.toString()));
        return call(0, words.toArray(String[]::new));
    }

    /** Pastes the command that ends an order, as its answer prints it. */
    private static void end(String answer) {
        paste(PrintedCommands.in(answer).reduce((_, last) -> last).orElseThrow());
    }

    /** Publishes the policy of a file, and waits until DECISION uses it. */
    private static void putInForce(Path file) {
        long before = policyVersion();
        call(0, "publish-policy", "--config", file.toString());
        await().atMost(LIMIT).until(() -> policyVersion() > before);
    }

    private static long policyVersion() {
        return inputs.seen()
                .stream()
                .map(RecordedEvents.Seen::event)
                .filter(Tick.class::isInstance)
                .mapToLong(tick -> ((Tick) tick).policy().version())
                .max()
                .orElse(-1);
    }

    private static long calls(String instance) {
        return bench.aws()
                .journal()
                .calls("SetInstanceHealth")
                .stream()
                .filter(call -> call.parameters().containsValue(instance))
                .count();
    }

    private static void awaitReplaced(String cluster, int node) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(calls(instance(cluster, node))).isOne());
    }

    /** The newest decision about the subject names this gate. */
    private static Decision awaitBlocked(String subject, String gate) {
        return await().atMost(LIMIT)
                .until(() -> decisions.seen()
                        .stream()
                        .map(seen -> (Decision) seen.event())
                        .filter(decision -> decision.subject().equals(subject))
                        .reduce((_, last) -> last)
                        .orElse(null),
                        decision -> decision != null && decision.isDecidedBy(GateName.parse(gate).orElseThrow()));
    }

    @ParameterizedTest
    @EnumSource
    void anOrderStopsAReplacementUntilItEnds(Order order) throws Exception {
        String cluster = cluster(order);
        String answer = paste(order.command.replace("CLUSTER", cluster) + " --by ann --reason r");
        dies(cluster, 0);
        awaitBlocked(cluster + "/d0", order.gate);
        assertThat(calls(instance(cluster, 0))).isZero();
        end(answer);
        awaitReplaced(cluster, 0);
    }

    @ParameterizedTest
    @EnumSource
    void aSettingStopsAReplacementUntilItChanges(Setting setting) throws Exception {
        String cluster = cluster(setting);
        var strict = Files.writeString(folder.resolve("bench").resolve(cluster + ".yaml"),
                Files.readString(config).replaceAll("(?m)^decision: .*$", "decision: {" + setting.yaml + ALWAYS + "}"));
        putInForce(strict);
        try {
            dies(cluster, 0);
            awaitBlocked(cluster + "/d0", setting.gate);
            assertThat(calls(instance(cluster, 0))).isZero();
        } finally {
            putInForce(config);
        }
        awaitReplaced(cluster, 0);
    }

    @Test
    void aBrakeFileStopsTheHostUntilItIsDeleted() throws Exception {
        var file = Files.createFile(folder.resolve("bench").resolve("BRAKE"));
        try {
            dies("file", 0);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(outcomes.seen()).extracting(seen -> (ActionOutcome) seen.event())
                            .anyMatch(outcome -> outcome.status() == ActionOutcome.Status.REFUSED
                                    && outcome.request().incident().startsWith("file/")));
            assertThat(calls(instance("file", 0))).isZero();
        } finally {
            Files.delete(file);
        }
        awaitReplaced("file", 0);
    }

    @Test
    void inAStormNoNodeIsReplacedUntilAPersonResumes() throws Exception {
        String hold = paste("hold storm --by ann --reason r");
        dies("storm", 0);
        dies("storm", 1);
        awaitBlocked("storm/d0", "hold");
        awaitBlocked("storm/d1", "hold");
        end(hold);
        awaitBlocked("storm/d0", "storm");
        awaitBlocked("storm/d1", "storm");
        assertThat(calls(instance("storm", 0)) + calls(instance("storm", 1))).isZero();
        paste("resume storm --reason r");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(calls(instance("storm", 0)) + calls(instance("storm", 1))).isOne());
    }

    /** One after the other, each stop is the only reason why traffic does not move. */
    @Test
    void eachStopOfAFailoverIsEnough() throws Exception {
        String hold = paste("hold search --by ann --reason r");
        String disarm = paste("disarm search failover --by ann --reason r");
        for (int i = 0; i < 3; i++) {
            report("primary", Proof.GONE);
        }
        awaitBlocked("search", "hold");
        end(hold);
        awaitBlocked("search", "disarm");
        end(disarm);
        var waiting = awaitBlocked("search", "approval");
        assertThat(bench.aws().journal().calls("UpdateHealthCheck")).isEmpty();
        paste("approve " + waiting.incident() + " search --reason r");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(bench.aws().journal().calls("UpdateHealthCheck")).hasSize(1));
    }
}
