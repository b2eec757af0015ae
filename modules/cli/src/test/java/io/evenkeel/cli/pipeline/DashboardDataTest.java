package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.admin.Preview;
import io.evenkeel.admin.past.Acknowledgement;
import io.evenkeel.admin.past.LastMonth;
import io.evenkeel.admin.past.PastEntry;
import io.evenkeel.admin.past.SearchMinute;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.Overview;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.testing.SampleAlerts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the dashboard shows of the past and the present, after real histories of the rules. */
@Tag("slow")
final class DashboardDataTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    @BeforeEach
    void healthyClusters() throws IOException {
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s
                        services: [{name: shop, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {armed: true, replaceAfter: 0s, standbyHealthyFor: 0s, failOverAfter: 20s, facts: {use: off}}
                        """
                        .formatted(FakeAgent.clusterItem("primary", 1) + FakeAgent.clusterItem("standby", 1)));
        agent = pipeline.agent();
        List.of("primary", "standby").forEach(agent::findCluster);
        pipeline.checkTraffic("shop", "primary");
        pipeline.pass(Duration.ofSeconds(10));
    }

    @Test
    void theOutageOfAServiceEndsWithItsFailoverAndARestartedReaderKnowsTheSame() {
        var running = pipeline.lastMonth();
        summarize(running);
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(30));
        summarize(running);
        agent.reportCluster("primary", true);
        pipeline.pass(Duration.ofSeconds(5));
        var summary = summarize(running);

        assertThat(summary).isEqualTo(summarize(pipeline.lastMonth()));
        assertThat(summary.availability().get("shop")).hasSize(30)
                .last()
                .returns(20L, LastMonth.Day::outageSeconds)
                .returns(45L, LastMonth.Day::measuredSeconds);
        assertThat(summary.entries()).extracting(PastEntry::title, PastEntry::outageSeconds)
                .contains(tuple("shop is down", 20L), tuple("Evenkeel moved shop to standby", 20L));
        assertThat(running.searches("primary", pipeline.now())).extracting(SearchMinute::failedPercent)
                .containsExactly(100);
    }

    @Test
    void theHistoryHasAFailoverAfterItsApprovalAndTheReasonOfAnAcknowledgement() throws IOException {
        pipeline.putInForce(pipeline.fileWith("armed: true", "armed: true, approval: [failover]"));
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(30));
        String incident = FleetStatus.read(pipeline.fleet()).alerts().getFirst().incident();
        pipeline.call(0, "alerts acknowledge " + incident + " --by ann --reason looking");
        pipeline.pass(Duration.ofSeconds(2));
        pipeline.call(0, "approve " + incident + " --by ann --reason dead");
        pipeline.pass(Duration.ofSeconds(2));

        assertThat(summarize(pipeline.lastMonth()).entries()).extracting(PastEntry::kind)
                .containsSubsequence(PastEntry.Kind.FAILOVER, PastEntry.Kind.APPROVAL, PastEntry.Kind.INCIDENT);
        assertThat(pipeline.history().acknowledgements(incident, List.of())).extracting(Acknowledgement::reason)
                .containsExactly("looking");

        pipeline.publish(InMemoryPipeline.TOPICS.decisionInputs(), new TrafficCheck(new ServiceId("shop"),
                Duration.ZERO, "standby", "standby", true, List.of(), List.of()));
        pipeline.pass(Duration.ofSeconds(35));
        assertThat(summarize(pipeline.lastMonth()).entries()).extracting(PastEntry::title)
                .contains("shop is down. Later: shop works again, on standby");
    }

    @Test
    void anIncidentIsNamedByItsBeginningAndItsWorstMoment() {
        var node = agent.findNode("primary", "master-1", "master", "zone-a");
        List.of("master-2", "master-3").forEach(name -> agent.findNode("primary", name, "master", "zone-a"));
        agent.report(node, false);
        pipeline.pass(Duration.ofMinutes(6));
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(10));

        assertThat(summarize(pipeline.lastMonth()).entries()).extracting(PastEntry::title)
                .contains("primary/master-1 is down, then shop is down");
    }

    @Test
    void aDeadStandbyIsAnIncidentWithoutAnOutage() {
        agent.reportCluster("standby", false);
        pipeline.pass(Duration.ofSeconds(10));

        assertThat(summarize(pipeline.lastMonth()).entries()).extracting(PastEntry::title, PastEntry::outageSeconds)
                .containsExactly(tuple("standby is down", 0L));
        assertThat(readiness()).isEqualTo(ServiceRow.Readiness.BLOCKED);
        assertThat(pipeline.call(1, "switch shop --to standby --reason r --dry-run"))
                .containsPattern("standby +blocks");
    }

    @Test
    void aSwitchThatCannotStartShowsItsStepsOnlyInADryRun() {
        assertThat(pipeline.call(1, "switch shop --to primary --reason r")).contains("traffic already goes to primary")
                .doesNotContain("STEPS", "After the switch");
        assertThat(pipeline.call(1, "switch shop --to primary --reason r --dry-run")).contains("STEPS");
    }

    @Test
    void aCalmClusterIsMeasuredButNotWhileThePipelineIsDown() {
        pipeline.pass(ClusterStatus.REPEATED_EVERY);
        pipeline.pause();
        pipeline.pass(Duration.ofDays(1));

        var days = summarize(pipeline.lastMonth()).availability().get("shop");
        assertThat(days.get(28).measuredSeconds()).isBetween(600L, 660L);
        assertThat(days.get(29).measuredSeconds()).isZero();
    }

    @Test
    void theDelayBeforeAFailoverIsNoBlock() {
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(5));

        assertThat(readiness()).isEqualTo(ServiceRow.Readiness.WAITING);
    }

    @Test
    void aServiceIsNotReadyBesideAnAlertThatSaysTheOpposite() {
        pipeline.publish(InMemoryPipeline.TOPICS.alerts(), SampleAlerts.of(AlertName.WRITES_BLOCKED));

        assertThat(readiness()).isEqualTo(ServiceRow.Readiness.AT_RISK);
        assertThat(pipeline.call(0, "status --failover")).contains("has blocked writes");
    }

    @Test
    void anAlertDoesNotHideThatAFailoverNeedsApproval() throws IOException {
        pipeline.putInForce(pipeline.fileWith("armed: true", "armed: true, approval: [failover]"));
        pipeline.publish(InMemoryPipeline.TOPICS.alerts(), SampleAlerts.of(AlertName.WRITES_BLOCKED));

        assertThat(failover().reason()).contains("needs your approval", "has blocked writes");
    }

    @Test
    void theDialogOfAnApprovalNamesTheRiskThatTheOverviewShows() throws IOException {
        pipeline.putInForce(pipeline.fileWith("armed: true", "armed: true, approval: [failover]"));
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(30));
        var risk = SampleAlerts.of(AlertName.WRITES_BLOCKED);
        pipeline.publish(InMemoryPipeline.TOPICS.alerts(), risk);
        var verdict = (ActionVerdict) pipeline.events(InMemoryPipeline.TOPICS.decisions()).getLast();

        assertThat(Preview.ofApproval(verdict, pipeline.fleet().decision()).warnings()).contains(risk.title());
    }

    @Test
    void aMissingApprovalDoesNotHideAGateThatStillWaits() throws IOException {
        pipeline.putInForce(pipeline.fileWith("standbyHealthyFor: 0s", "standbyHealthyFor: 5m, approval: [failover]"));

        assertThat(failover().reason()).contains("needs your approval", "(gate standby)");
    }

    @Test
    void aReplacedNodeIsMissingUntilItsSuccessorJoins() {
        var dead = Stream.of("master-1", "data-1", "data-2", "data-3")
                .map(name -> agent.findNode("primary", name, name.split("-", 2)[0], "zone-a"))
                .toList()
                .getLast();
        pipeline.passUntil(() -> {
            agent.report(dead, false);
            assertThat(pipeline.replaced()).isNotEmpty();
        });
        pipeline.publish(InMemoryPipeline.TOPICS.targets(),
                new NodeTarget(dead, agent.instance(dead), "http://127.0.0.1:1", "zone-a", List.of("data"), "primary",
                        List.of(FakeAgent.VANTAGE), NodeTarget.Phase.RETIRED));
        pipeline.pass(Duration.ofSeconds(2));

        var overview = Overview.read(pipeline.fleet());
        assertThat(overview.clusters().getFirst().zones().getFirst().notUp()).containsOnlyKeys("data-3");
        assertThat(overview.stops()).containsOnlyKeys("primary");
    }

    @Test
    void theCommandThatAGateSuggestsOnNewTopicsEndsTheDryRun() {
        pipeline.publish(InMemoryPipeline.TOPICS.overrides(),
                OperatorOverride.afterLoss("the topics are new", pipeline.now()));

        pipeline.end(pipeline.call(1, "status --failover shop")
                .lines()
                .filter(line -> line.contains("to pass armed"))
                .findFirst()
                .orElseThrow());

        pipeline.call(0, "status --failover shop");
    }

    private ServiceRow.Readiness readiness() {
        return failover().readiness();
    }

    private ServiceRow.Failover failover() {
        return FleetStatus.read(pipeline.fleet()).services().getFirst().failover();
    }

    private LastMonth.Summary summarize(LastMonth month) {
        return month.summarize(pipeline.fleet().decision(), pipeline.fleet().drills(), pipeline.now());
    }
}
