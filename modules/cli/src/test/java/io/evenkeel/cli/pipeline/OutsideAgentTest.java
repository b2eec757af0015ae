package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.server.doctor.PipelineChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standalone process with its own Kafka, and one outside agent. */
final class OutsideAgentTest {

    private static final Vantage OWN = new Vantage(Vantage.THIS_HOST, "us-east-1a");
    private static final Vantage OUTSIDE = new Vantage("office", "us-east-1b");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");

    @AutoClose
    private InMemoryPipeline pipeline;
    @TempDir
    private Path directory;
    private long counter;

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
        var source = new ProbeSource(vantage.name(), vantage.zone(), "test", "boot", ++counter);
        var timing = new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));
        pipeline.publish(TOPICS.probeResults(),
                new ProbeResult.ClusterProbed(cluster, source, FakeAgent.view(serves), timing));
    }

    private FleetStatus status() {
        return FleetStatus.read(pipeline.fleet());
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
        var page = status().alerts().stream().filter(alert -> alert.command().contains("approve")).findFirst();
        pipeline.call(0, page.orElseThrow().command().replace("evenkeel ", "").replace("TEXT", "checked"));
        pass(10, Map.of(OWN, false));

        assertThat(pipeline.switched()).containsExactly(STANDBY);
        assertThat(status().alerts()).extracting(AlertRow::title).noneMatch(title -> title.contains("approval"));
    }

    @Test
    void anAgentThatStillReachesThePrimaryPreventsTheFailure() throws IOException {
        start("");
        pass(200, Map.of(OWN, false, OUTSIDE, true));

        assertThat(status().services().getFirst().state()).isNotEqualTo(ClusterState.FAILED);
    }

    @Test
    void withoutAnApprovalOneOfTwoVantagePointsMovesNothing() throws IOException {
        start("approval: []");
        pass(250, Map.of(OWN, false));

        assertThat(pipeline.switched()).isEmpty();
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
