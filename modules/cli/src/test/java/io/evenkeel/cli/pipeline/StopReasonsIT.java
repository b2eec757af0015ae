package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetView;
import io.evenkeel.cli.AdminSessions;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.cli.config.ConfigFile;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.lab.kafka.SharedKafka;
import io.evenkeel.lab.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever stops a failover, the page and every command name it. */
final class StopReasonsIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Vantage VANTAGE = new Vantage("vantage-a", "zone-a");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");

    @TempDir
    Path folder;
    private final Topics topics = SharedKafka.topics();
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
    private Stream<Reason> reasons(StandingOrder.Kind kind) {
        return switch (kind) {
            case HOLD -> Stream.of(order("hold search"));
            case MAINTENANCE -> Stream.of(order("maintenance search"));
            case DISARM -> Stream.of(order("disarm search failover"));
            case BRAKE -> Stream.of(order("brake"));
            case SILENCE, ARM -> Stream.empty();
        };
    }

    private List<Reason> reasons() {
        var reasons = new ArrayList<>(Stream.of(StandingOrder.Kind.values()).flatMap(this::reasons).toList());
        reasons.add(new Reason("dry run", () -> policy("armed: true", "armed: false")));
        reasons.add(new Reason("the file /", () -> {
            var file = Files.createFile(config.resolveSibling("BRAKE"));
            until(fleet -> !fleet.obstacles().isEmpty());
            return () -> Files.delete(file);
        }));
        // No process listens at the address of the standby.
        reasons.add(new Reason("refused right before the call", () -> policy("use: off", "use: optional")));
        return reasons;
    }

    @BeforeEach
    void healthyClusters() throws IOException {
        bench = new PipelineBench(folder.resolve("bench"), topics, List.of());
        String cluster = """
                - id: %s
                  seeds: ["http://127.0.0.1:1"]
                  health: {failureThreshold: 1, recoveryThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}
                """;
        try (var route53 = bench.route53()) {
            run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                    cluster.formatted(PRIMARY) + cluster.formatted(STANDBY),
                    """
                            services: [{name: search, primary: primary, standby: standby, dns: {healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: true, standbyProof: 0s, failOverAfter: 0s, retryAfter: 10m, brake: {incidents: 1000}, facts: {use: off}}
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
        for (var reason : reasons()) {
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
            var words = words(command, command.equals("doctor") ? withoutServices : config);
            eventually(() -> {
                var printed = new StringWriter();
                var out = new PrintWriter(printed, true);
                int exit = Evenkeel.commandLine().setOut(out).setErr(out).execute(words);
                assertThat(printed.toString()).as(command).contains(named);
                assertThat(exit != 0 || command.startsWith("approve")).as("%s fails", command).isTrue();
            });
        }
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

    private void becomes(ClusterId cluster, ClusterState state) {
        var view = state == ClusterState.HEALTHY
                ? new ClusterView(3, 3, Proof.SERVED, ClusterView.Colour.GREEN, ClusterView.Master.SEEN, "")
                : new ClusterView(3, 0, Proof.GONE, ClusterView.Colour.UNKNOWN, ClusterView.Master.UNKNOWN, "");
        until(fleet -> {
            send(topics.probeResults(),
                    new ProbeResult.ClusterProbed(cluster,
                            new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot", ++counter), view,
                            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2))));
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
