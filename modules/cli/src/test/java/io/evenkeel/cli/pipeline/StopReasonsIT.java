package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever stops a failover or a replacement, the alert and every command name it. */
final class StopReasonsIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Vantage VANTAGE = new Vantage("vantage-a", "zone-a");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");
    private static final String GROUP = "nodes";
    private static final List<NodeId> NODES =
            Stream.of("master-1", "master-2", "master-3", "data-1", "data-2", "data-3")
                    .map(name -> new NodeId(PRIMARY, name))
                    .toList();

    @TempDir
    Path folder;
    private final Topics topics = new Topics(SharedKafka.topicPrefix());
    private PipelineBench bench;
    private EventPublisher publisher;
    private ChildProcess run;
    private AdminSession session;
    private Path config;
    private Path withoutServices;
    private long counter;

    /** @param named the text that each answer must contain */
    private record Reason(String named, Stop stop) {}

    private interface Stop {
        /** Closing the result ends the stop. */
        AutoCloseable begin() throws IOException;
    }

    /** The switch does not compile until a new kind of order is listed. */
    private Stream<Reason> reasons(StandingOrder.Kind kind, String subject, String action) {
        return switch (kind) {
            case HOLD -> Stream.of(order("hold " + subject));
            case MAINTENANCE -> Stream.of(order("maintenance " + subject));
            case DISARM -> Stream.of(order("disarm " + subject + " " + action));
            case BRAKE -> Stream.of(order("brake"));
            case SILENCE, ARM -> Stream.empty();
        };
    }

    private List<Reason> reasons(String subject, String action) {
        var reasons = new ArrayList<Reason>();
        Stream.of(StandingOrder.Kind.values()).flatMap(kind -> reasons(kind, subject, action)).forEach(reasons::add);
        reasons.add(new Reason("dry run", () -> policy("armed: true", "armed: false")));
        reasons.add(new Reason("the file /", () -> {
            var file = Files.createFile(config.resolveSibling("BRAKE"));
            until(fleet -> !fleet.obstacles().isEmpty());
            return () -> Files.delete(file);
        }));
        return reasons;
    }

    @BeforeEach
    void healthyClusters() throws IOException {
        bench = new PipelineBench(folder.resolve("bench"), topics, List.of(), new InstancesWithoutProcess());
        String cluster =
                """
                        - id: %s
                          seeds: ["http://127.0.0.1:1"]
                          health: {failureThreshold: 1, recoveryThreshold: 1, minimumHealthy: 0s, staleAfter: 30m, flapping: {high: 1000, low: 999}}
                        """;
        try (var route53 = bench.route53()) {
            run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                    cluster.formatted(PRIMARY) + cluster.formatted(STANDBY),
                    """
                            services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: true, actAfter: 0s, standbyProof: 0s, failOverAfter: 0s, brake: {incidents: 1000}, facts: {use: off}}
                            """
                            .formatted(PipelineBench.healthCheck(route53, "search")));
        }
        config = folder.resolve("bench").resolve("run.yaml");
        // With services in its file, doctor would call the real AWS.
        withoutServices = Files.writeString(folder.resolve("doctor.yaml"),
                Files.readString(config).replaceAll("(?m)^services: .*$", ""));
        publisher = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer());
        session = AdminSessions.open(ConfigFile.read(config));
        for (var id : List.of(PRIMARY, STANDBY)) {
            send(topics.targets(), new HealthInput.ClusterExpected(id, List.of(VANTAGE)));
        }
        becomes(STANDBY, ClusterState.HEALTHY);
        becomes(PRIMARY, ClusterState.HEALTHY);
        until(fleet -> !fleet.decision().state().services().values().isEmpty());
    }

    @AfterEach
    void stop() {
        session.close();
        publisher.close();
        bench.close();
    }

    @Test
    void eachReasonIsNamedEverywhereAndNothingIsDone() throws Exception {
        eachReasonStopsAReplacement();
        eachReasonStopsAFailover();
    }

    private void eachReasonStopsAReplacement() throws Exception {
        int size = NODES.size();
        bench.aws()
                .defineGroup(new AutoScalingGroupSpec(GROUP, size, size, size, List.of(VANTAGE.zone()), Duration.ZERO,
                        Map.of()))
                .join();
        NODES.forEach(node -> send(topics.targets(),
                new NodeTarget(node, instance(node), "http://127.0.0.1:1", VANTAGE.zone(),
                        List.of(node.name().split("-", 2)[0]), GROUP, List.of(VANTAGE), NodeTarget.Phase.EXPECTED)));
        NODES.forEach(node -> becomes(node, NodeState.UP));
        var dead = NODES.getLast();
        for (var reason : reasons("primary", "replace")) {
            try (var _ = reason.stop().begin()) {
                becomes(dead, NodeState.DOWN);

                eventually(() -> assertThat(
                        nodeAlert(session.fleet()).map(alert -> alert.title() + alert.lines()).orElse(""))
                        .contains(reason.named()));
                for (String command : List.of("status", "why " + dead,
                        "approve " + nodeAlert(session.fleet()).orElseThrow().key() + " --reason r")) {
                    eventually(() -> assertThat(answer(command).text()).as(command).contains(reason.named()));
                }
                becomes(dead, NodeState.UP);
                until(fleet -> nodeAlert(fleet).isEmpty() && FleetStatus.read(fleet).inProgress().isEmpty());
            }
            until(fleet -> fleet.obstacles().isEmpty());
        }
        assertThat(bench.aws().journal().calls("SetInstanceHealth")).isEmpty();
    }

    private void eachReasonStopsAFailover() throws Exception {
        var reasons = reasons("search", "failover");
        // No process listens at the address of the standby.
        reasons.add(new Reason("refused right before the call", () -> policy("use: off", "use: optional")));
        for (var reason : reasons) {
            try (var _ = reason.stop().begin()) {
                becomes(PRIMARY, ClusterState.FAILED);
                var page = awaitPage(reason.named());
                assertCommandsName(reason.named(), page.key());
                becomes(PRIMARY, ClusterState.HEALTHY);
                // A request that is still in flight would be carried out after the stop.
                until(fleet -> fleet.decision()
                        .state()
                        .services()
                        .values()
                        .stream()
                        .noneMatch(known -> known.status().isSwitching()));
            }
            until(fleet -> fleet.obstacles().isEmpty() && page(fleet).isEmpty());
        }
        try (var _ = policy("armed: true", "armed: true, approval: [failover]")) {
            becomes(PRIMARY, ClusterState.FAILED);
            var page = awaitPage("approv");
            run.kill9();
            until(fleet -> !fleet.decision().obstacles().isEmpty());
            assertCommandsName("no 'evenkeel run' has decided", page.key());
            assertThat(bench.aws().journal().calls("UpdateHealthCheck")).isEmpty();
        }
    }

    /** Asks again, because a busy machine can make an answer late or old. */
    private void assertCommandsName(String named, String incident) {
        for (String command : List.of("status", "can-failover", "doctor", "approve " + incident + " --reason r")) {
            eventually(() -> {
                var answer = answer(command);
                assertThat(answer.text()).as(command).contains(named);
                assertThat(answer.exit() != 0 || command.startsWith("approve")).as("%s fails", command).isTrue();
            });
        }
    }

    private record Answer(int exit, String text) {}

    private Answer answer(String command) {
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        int exit = Evenkeel.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(words(command, command.equals("doctor") ? withoutServices : config));
        return new Answer(exit, printed.toString());
    }

    private static Optional<Alert> nodeAlert(FleetView fleet) {
        return fleet.alerts()
                .stream()
                .filter(alert -> alert.label(Labels.NAME).equals(AlertName.NODE_DOWN.label()))
                .findFirst();
    }

    private Alert awaitPage(String named) {
        eventually(() -> assertThat(page(session.fleet()).map(Alert::title).orElse("")).contains(named));
        return page(session.fleet()).orElseThrow();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    private static Optional<Alert> page(FleetView fleet) {
        return fleet.alerts().stream().filter(alert -> alert.title().startsWith("search is down")).findFirst();
    }

    /** Its reason fits into a title and occurs nowhere else. Its answer has the command that ends it. */
    private Reason order(String command) {
        String reason = "x-" + command.substring(0, 3);
        return new Reason(reason, () -> {
            String answer = call(0, words(command + " --by ann --reason " + reason, config));
            String end = PrintedCommands.in(answer).reduce((_, last) -> last).orElseThrow();
            until(fleet -> fleet.decision().state().standingOrders().values().toString().contains(reason));
            return () -> call(0, words(end.replace("NAME", "ann").replace("TEXT", "r"), config));
        });
    }

    private AutoCloseable policy(String setting, String instead) throws IOException {
        putInForce(Files.writeString(config.resolveSibling("other.yaml"),
                Files.readString(config).replace(setting, instead)));
        return () -> putInForce(config);
    }

    private void putInForce(Path file) {
        String answer = call(0, words("publish-policy", file));
        until(fleet -> !run.isAlive() || answer.contains(fleet.decision().policies().revision()));
    }

    private static String[] words(String command, Path file) {
        return Stream.concat(PrintedCommands.words(command).stream(), Stream.of("--config", file.toString()))
                .toArray(String[]::new);
    }

    private void becomes(NodeId node, NodeState state) {
        var outcome = state == NodeState.UP
                ? new ProbeResult.Outcome.Success()
                : new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "refused");
        until(fleet -> {
            send(topics.probeResults(), new ProbeResult.NodeProbed(node, instance(node), source(),
                    ProbeResult.Purpose.SCHEDULED, outcome, TIMING));
            return ClusterRow.list(fleet)
                    .stream()
                    .flatMap(row -> row.nodes().stream())
                    .anyMatch(row -> row.name().equals(node.name()) && row.state() == state);
        });
    }

    private String instance(NodeId node) {
        return bench.aws().instances(GROUP).get(NODES.indexOf(node)).id();
    }

    private ProbeSource source() {
        return new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", ++counter);
    }

    private void becomes(ClusterId cluster, ClusterState state) {
        var view = state == ClusterState.HEALTHY
                ? new ClusterView(3, 3, Proof.SERVED, ClusterView.Colour.GREEN, ClusterView.Master.SEEN, "")
                : new ClusterView(3, 0, Proof.GONE, ClusterView.Colour.UNKNOWN, ClusterView.Master.UNKNOWN, "");
        until(fleet -> {
            send(topics.probeResults(), new ProbeResult.ClusterProbed(cluster, source(), view, TIMING));
            return fleet.decision().state().cluster(cluster).state() == state;
        });
    }

    private void send(TopicSpec topic, Object event) {
        publisher.send(topic, event).toCompletableFuture().join();
    }

    private void until(Predicate<FleetView> condition) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> condition.test(session.fleet()));
    }
}
