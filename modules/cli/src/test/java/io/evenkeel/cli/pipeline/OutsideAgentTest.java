package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.server.doctor.PipelineChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A standalone process with its own Kafka, and one outside agent. */
final class OutsideAgentTest {

    private static final Vantage OWN = new Vantage(Vantage.THIS_HOST, "us-east-1a");
    private static final Vantage OUTSIDE = new Vantage("office", "us-east-1b");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));

    @AutoClose
    private InMemoryPipeline pipeline;
    @TempDir
    private Path directory;
    private long counter;
    private Vote.State outsideVote = Vote.State.UP;

    private void start(String decision) throws IOException {
        pipeline = new InMemoryPipeline(directory, """
                standalone: {zone: us-east-1a}
                kafka: {bootstrapServers: "unused:1", properties: {security.protocol: SASL_SSL}}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: office, zone: us-east-1b}]
                clusters: [{id: primary, endpoint: "http://127.0.0.1:1"}, {id: standby, endpoint: "http://127.0.0.1:2"}]
                services:
                  - {name: shop, primary: primary, standby: standby, checkData: false,
                     dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                decision: {armed: true, %s}
                """.formatted(decision));
        for (var cluster : List.of(PRIMARY, STANDBY)) {
            pipeline.publish(TOPICS.targets(), new HealthInput.ClusterExpected(cluster, List.of(OWN, OUTSIDE)));
        }
        pass(90, Map.of(OWN, true, OUTSIDE, true));
    }

    /** @param seesPrimary whether the primary serves each vantage point that reports */
    private void pass(int seconds, Map<Vantage, Boolean> seesPrimary) {
        for (int passed = 0; passed < seconds; passed += 5) {
            seesPrimary.forEach((vantage, serves) -> {
                report(vantage, PRIMARY, serves);
                report(vantage, STANDBY, true);
            });
            pipeline.checkTraffic("shop", pipeline.switched().isEmpty() ? "primary" : "standby");
            pipeline.pass(Duration.ofSeconds(5));
        }
    }

    private void report(Vantage vantage, ClusterId cluster, boolean serves) {
        var vote = vantage.equals(OUTSIDE) ? outsideVote : Vote.State.UP;
        String doubt = vote == Vote.State.UNRELIABLE ? "its reference targets fail" : null;
        var view = vote == Vote.State.CANNOT_JUDGE && !serves
                ? new ClusterView(3, 0, Proof.OBSERVER, ClusterView.HealthStatus.UNKNOWN, ClusterView.Master.UNKNOWN,
                        "the name does not resolve")
                : FakeAgent.view(serves);
        var source = new ProbeSource(vantage.name(), vantage.zone(), "test", "boot", ++counter, doubt);
        pipeline.publish(TOPICS.probeResults(), new ProbeResult.ClusterProbed(cluster, source, view, TIMING));
    }

    private FleetStatus status() {
        return FleetStatus.read(pipeline.fleet());
    }

    /** Lets time pass in which this host cannot reach the primary, and the outside agent has no vote. */
    private void loseOutsideVote(Vote.State how) {
        outsideVote = how;
        pass(200, how == Vote.State.SILENT ? Map.of(OWN, false) : Map.of(OWN, false, OUTSIDE, false));
    }

    private Optional<AlertRow> findRequestForApproval() {
        return status().alerts().stream().filter(alert -> alert.command().contains("approve")).findFirst();
    }

    private void approve() {
        var page = findRequestForApproval().orElseThrow();
        pipeline.call(0, page.command().replace("evenkeel ", "").replace("TEXT", "checked"));
    }

    @ParameterizedTest(name = "silent for {0} s before the outage")
    @ValueSource(ints = {0, 150})
    void aSilentAgentBlocksNoApprovedFailover(int seconds) throws IOException {
        start("");
        pass(seconds, Map.of(OWN, true));
        assertThat(status().services().getFirst().failover().readiness())
                .isEqualTo(ServiceRow.Readiness.NEEDS_APPROVAL);

        pass(200, Map.of(OWN, false));
        assertThat(pipeline.switched()).isEmpty();
        assertThat(status().alerts()).extracting(AlertRow::title).anyMatch(title -> title.contains("vantage office"));
        approve();
        pass(10, Map.of(OWN, false));

        assertThat(pipeline.switched()).containsExactly(STANDBY);
        assertThat(status().alerts()).extracting(AlertRow::title).noneMatch(title -> title.contains("approval"));
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNRELIABLE", "CANNOT_JUDGE"})
    void anAgentThatLosesItsVoteAfterItHasVotedBlocksNoApprovedFailover(Vote.State how) throws IOException {
        start("");
        pass(30, Map.of(OWN, false, OUTSIDE, false));
        loseOutsideVote(how);

        approve();
        pass(10, Map.of(OWN, false));

        assertThat(pipeline.switched()).containsExactly(STANDBY);
    }

    /** The gate {@code catch-up} assumes that a cluster has accepted no writes since its outage began. */
    @ParameterizedTest
    @CsvSource({"SILENT, 0", "SILENT, 120", "UNRELIABLE, 0", "UNRELIABLE, 120", "CANNOT_JUDGE, 0", "CANNOT_JUDGE, 120"})
    void anOutageBeginsOnlyWhenThePrimaryStopsServingTheAgent(Vote.State how, int cutOffFor) throws IOException {
        start("");
        pass(cutOffFor, Map.of(OWN, false, OUTSIDE, true));
        var died = pipeline.now();
        loseOutsideVote(how);

        var failed = pipeline.events(TOPICS.clusterTransitions())
                .stream()
                .filter(transition -> transition.to() == ClusterState.FAILED)
                .toList();
        assertThat(failed.getFirst().firstFailureAt()).isBetween(died.minusSeconds(6), died.plusSeconds(1));
    }

    @Test
    void anAgentThatReturnsAndReachesThePrimaryEndsTheRequestForApproval() throws IOException {
        start("");
        loseOutsideVote(Vote.State.SILENT);
        assertThat(findRequestForApproval()).isPresent();

        pass(60, Map.of(OWN, false, OUTSIDE, true));

        assertThat(status().services().getFirst().state()).isNotEqualTo(ClusterState.FAILED);
        assertThat(findRequestForApproval()).isEmpty();
    }

    @Test
    void anAgentThatStillReachesThePrimaryPreventsTheFailure() throws IOException {
        start("");
        pass(200, Map.of(OWN, false, OUTSIDE, true));

        assertThat(status().services().getFirst().state()).isNotEqualTo(ClusterState.FAILED);
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNRELIABLE"})
    void withoutAnApprovalOneOfTwoVantagePointsMovesNothing(Vote.State how) throws IOException {
        start("approval: []");
        loseOutsideVote(how);
        pass(50, Map.of(OWN, false));

        assertThat(pipeline.switched()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', true", "approval: [failover], false"})
    void oneOfTwoVotesSufficesForANodeOnlyIfItsReplacementNeedsAnApproval(String decision, boolean suffices)
            throws IOException {
        start(decision);
        var node = new NodeId(PRIMARY, "data-1");
        pipeline.publish(TOPICS.targets(), new NodeTarget(node, "i-1", "http://127.0.0.1:1", OWN.zone(),
                List.of("data"), "group", List.of(OWN, OUTSIDE), NodeTarget.Phase.EXPECTED));
        var refused = new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "nobody listens");
        for (int round = 0; round < 50; round++) {
            var source = new ProbeSource(OWN.name(), OWN.zone(), "test", "boot", ++counter);
            pipeline.publish(TOPICS.probeResults(), new ProbeResult.NodeProbed(node, "i-1", source,
                    ProbeResult.Purpose.SCHEDULED, round < 30 ? new ProbeResult.Outcome.Success() : refused, TIMING));
            pass(5, Map.of(OWN, true));
        }

        var gates = ((ActionVerdict) pipeline.events(TOPICS.decisions()).getLast()).gates();
        assertThat(gates).filteredOn(gate -> gate.gate() == GateName.VOTES)
                .extracting(GateAnswer::isYes)
                .containsExactly(suffices);
    }

    @Test
    void doctorDoesNotCallTheApprovalAnObstacleWhileTheStandbyProvesItself() throws IOException {
        start("standbyHealthyFor: 10m");

        assertThat(PipelineChecks.failovers(pipeline.fleet())).extracting(finding -> String.valueOf(finding.text()))
                .anyMatch(text -> text.contains("could not fail over now: standby"))
                .noneMatch(text -> text.contains("approv"));
        assertThat(status().services().getFirst().failover().readiness()).isEqualTo(ServiceRow.Readiness.WAITING);
    }
}
