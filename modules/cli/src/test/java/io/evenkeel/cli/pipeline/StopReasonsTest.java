package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.Tick;
import io.evenkeel.server.doctor.Finding;
import io.evenkeel.server.doctor.PipelineChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever stops a failover or a replacement, the alert and every command name it. */
final class StopReasonsTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    /** @param named the text that each answer must contain */
    private record Reason(String named, Stop stop) {}

    private interface Stop {
        /** Closing the result ends the stop. */
        AutoCloseable begin() throws IOException;
    }

    /** The switch does not compile until a new kind of override is listed. */
    private Stream<Reason> reasons(OperatorOverride.Kind kind, String subject, String action) {
        return switch (kind) {
            case HOLD -> Stream.of(override("hold " + subject), override("hold " + subject + " --silence"),
                    override("hold '*'"));

            case DISARM -> Stream.of(override("disarm " + subject + " " + action));

            case SILENCE, ARM -> Stream.empty();
        };
    }

    private List<Reason> reasons(String subject, String action) {
        var reasons = new ArrayList<Reason>();
        Stream.of(OperatorOverride.Kind.values()).flatMap(kind -> reasons(kind, subject, action)).forEach(reasons::add);
        reasons.add(new Reason("dry run", () -> policy("armed: true", "armed: false")));
        reasons.add(new Reason("HOLD file", () -> {
            var file = Files.createFile(pipeline.holdFile());
            until(fleet -> !fleet.obstacles().isEmpty());
            return () -> Files.delete(file);
        }));
        return reasons;
    }

    @BeforeEach
    void healthyClusters() throws IOException {
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s
                        services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {armed: true, replaceAfter: 0s, standbyHealthyFor: 0s, failOverAfter: 0s, circuitBreaker: {incidents: 1000}, facts: {use: off}}
                        """
                        .formatted(FakeAgent.clusterItem("primary", 1) + FakeAgent.clusterItem("standby", 1)));
        agent = pipeline.agent();
        List.of("primary", "standby").forEach(agent::findCluster);
        pipeline.checkTraffic("search", "primary");
        becomes("standby", ClusterState.HEALTHY);
        becomes("primary", ClusterState.HEALTHY);
        assertThat(pipeline.fleet().decision().state().services().values()).isNotEmpty();
    }

    @Test
    void eachReasonThatStopsAReplacementIsNamedEverywhere() throws Exception {
        var nodes = Stream.of("master-1", "master-2", "master-3", "data-1", "data-2", "data-3")
                .map(name -> agent.findNode("primary", name, name.split("-", 2)[0], "zone-a"))
                .toList();
        var dead = nodes.getLast();
        for (var reason : reasons("primary", "replace")) {
            try (var _ = reason.stop().begin()) {
                becomes(dead, NodeState.DOWN);

                pipeline.passUntil(() -> assertThat(
                        nodeAlert(pipeline.fleet()).map(alert -> alert.title() + alert.lines()).orElse(""))
                        .contains(reason.named()));
                for (String command : List.of("status", "why " + dead,
                        "approve " + nodeAlert(pipeline.fleet()).orElseThrow().key() + " --reason r")) {
                    assertThat(pipeline.answer(command).text()).as(command).contains(reason.named());
                }
                becomes(dead, NodeState.UP);
                until(fleet -> nodeAlert(fleet).isEmpty() && FleetStatus.read(fleet).inProgress().isEmpty());
            }
            until(fleet -> fleet.obstacles().isEmpty());
        }
        assertThat(pipeline.replaced()).isEmpty();
    }

    @Test
    void eachReasonThatStopsAFailoverIsNamedEverywhere() throws Exception {
        var reasons = reasons("search", "failover");
        pipeline.preflight().standby(FakeAgent.view(false));
        reasons.add(new Reason("refused right before the call", () -> policy("use: off", "use: optional")));
        for (var reason : reasons) {
            try (var _ = reason.stop().begin()) {
                becomes("primary", ClusterState.FAILED);
                assertCommandsName(reason.named(), pageThatNames(reason.named()).key());
                becomes("primary", ClusterState.HEALTHY);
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
        assertThat(pipeline.switched()).isEmpty();
    }

    @Test
    void aPipelineThatHasStoppedIsNamedEverywhere() throws IOException {
        pipeline.putInForce(pipeline.fileWith("armed: true", "armed: true, approval: [failover]"));
        becomes("primary", ClusterState.FAILED);
        var page = pageThatNames("approv");
        pipeline.pause();
        until(fleet -> !fleet.decision().obstacles().isEmpty());
        assertCommandsName("the pipeline has not decided", page.key());
        assertThat(pipeline.switched()).isEmpty();
    }

    @Test
    void aStalledAlertIsNamedByCommandsThatDoNotNeedIt() {
        var stall = RunProblems.stalled(RunProblems.ALERT, "host-1", List.of("input-0"), "is REBALANCING");
        pipeline.pause();
        pipeline.publish(InMemoryPipeline.TOPICS.problems(), stall);

        for (String command : List.of("status", "status --failover")) {
            assertThat(pipeline.call(1, command)).as(command).contains(stall.title());
        }
        assertThat(PipelineChecks.failovers(pipeline.fleet()))
                .anyMatch(finding -> String.valueOf(finding.text()).contains(stall.title()));

        pipeline.publish(InMemoryPipeline.TOPICS.problems(), RunProblems.moving(RunProblems.ALERT));
        assertThat(pipeline.fleet().decision().obstacles()).isEmpty();
    }

    @Test
    void aHealthThatStandsStillIsNamedAlthoughDecisionRuns() {
        until(fleet -> !fleet.age().isOld());
        pipeline.pause();
        pipeline.pass(Duration.ofSeconds(15));
        pipeline.resume();
        pipeline.publish(InMemoryPipeline.TOPICS.decisionInputs(), new Tick("run-2", 1));

        assertThat(pipeline.call(1, "status --failover")).contains("HEALTH has not checked all clusters");
    }

    private void assertCommandsName(String named, String incident) {
        for (String command : List.of("status", "status --failover")) {
            assertThat(pipeline.call(1, command)).as(command).contains(named);
        }
        // The other checks of doctor need a broker.
        assertThat(PipelineChecks.failovers(pipeline.fleet())).as("doctor")
                .anyMatch(finding -> finding.level() != Finding.Level.OK && finding.text().contains(named));
        assertThat(pipeline.answer("approve " + incident + " --reason r").text()).as("approve").contains(named);
    }

    private static Optional<Alert> nodeAlert(FleetView fleet) {
        return fleet.alerts()
                .stream()
                .filter(alert -> alert.label(Labels.NAME).equals(AlertName.NODE_DOWN.label()))
                .findFirst();
    }

    private Alert pageThatNames(String named) {
        pipeline.passUntil(() -> assertThat(page(pipeline.fleet()).map(Alert::title).orElse("")).contains(named));
        return page(pipeline.fleet()).orElseThrow();
    }

    private static Optional<Alert> page(FleetView fleet) {
        return fleet.alerts().stream().filter(alert -> alert.title().startsWith("search is down")).findFirst();
    }

    /** Its reason fits into a title and occurs nowhere else. Its answer has the command that ends it. */
    private Reason override(String command) {
        String reason = "x-" + command.substring(0, 3) + command.length();
        return new Reason(reason, () -> {
            String answer = pipeline.call(0, command + " --by ann --reason " + reason);
            assertThat(pipeline.fleet().decision().state().storedOverrides().values().toString()).contains(reason);
            return () -> pipeline.end(answer);
        });
    }

    private AutoCloseable policy(String setting, String instead) throws IOException {
        pipeline.putInForce(pipeline.fileWith(setting, instead));
        return () -> pipeline.putInForce(pipeline.file());
    }

    private void becomes(NodeId node, NodeState state) {
        until(fleet -> {
            agent.report(node, state == NodeState.UP);
            return fleet.node(node).filter(status -> status.state() == state).isPresent();
        });
    }

    private void becomes(String cluster, ClusterState state) {
        until(fleet -> {
            agent.reportCluster(cluster, state == ClusterState.HEALTHY);
            return fleet.decision().state().cluster(new ClusterId(cluster)).state() == state;
        });
    }

    private void until(Predicate<FleetView> condition) {
        pipeline.passUntil(() -> assertThat(condition.test(pipeline.fleet())).isTrue());
    }
}
