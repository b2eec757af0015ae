package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.admin.Change;
import io.evenkeel.admin.Preview;
import io.evenkeel.admin.past.PastEntry;
import io.evenkeel.admin.past.RecentLag;
import io.evenkeel.admin.status.Overview;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.testing.SampleReadings;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.doctor.PipelineChecks;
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

/** What an operator learns before approving or forcing a move of a replicated service, and what is recorded. */
@Tag("slow")
final class InformedOperatorTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    @BeforeEach
    void replicatedService() throws IOException {
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s
                        services:
                          - name: search
                            primary: primary
                            standby: standby
                            indices: [{name: orders, syncedBy: replication}]
                            dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                        decision: {armed: true, approval: [failover], standbyHealthyFor: 0s, failOverAfter: 20s, facts: {use: off}}
                        """
                        .formatted(FakeAgent.clusterItem("primary", 1) + FakeAgent.clusterItem("standby", 1)));
        agent = pipeline.agent();
        List.of("primary", "standby").forEach(agent::findCluster);
        pipeline.checkTraffic("search", "primary");
        pipeline.pass(Duration.ofSeconds(10));
        var documents = new IndexData.Documents(900, null);
        var sides = Stream.of("primary", "standby")
                .map(cluster -> new DataComparison.Side(new ClusterId(cluster),
                        List.of(new IndexData("orders", true, documents, documents, null)), List.of()));
        pipeline.publish(InMemoryPipeline.TOPICS.dataComparisons(),
                new DataComparison(new ServiceId("search"), Duration.ZERO, sides.toList(), null));
        report("standby", SampleReadings.behind(Duration.ofSeconds(3), pipeline.now()));
    }

    private void report(String cluster, ReplicatedData data) {
        pipeline.publish(InMemoryPipeline.TOPICS.decisionInputs(), SampleReadings.of(new ClusterId(cluster),
                ReplicationReading.State.COPYING, null, data, pipeline.now()));
        pipeline.pass(Duration.ofSeconds(1));
    }

    /** Returns the incident. */
    private String killPrimary() {
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(8));
        return pipeline.fleet().decision().state().faults().values().stream().findFirst().orElseThrow().incident();
    }

    private String failOver() {
        String incident = killPrimary();
        pipeline.call(0, "approve " + incident + " --by ann --reason unreachable");
        pipeline.pass(Duration.ofSeconds(20));
        assertThat(pipeline.switched()).hasSize(1);
        return incident;
    }

    private List<PastEntry> history() {
        return pipeline.lastMonth().summarize(pipeline.fleet().decision(), List.of(), pipeline.now()).entries();
    }

    @Test
    void statusAndWhyExplainTheFenceAndThatAHoldSuspendsIt() {
        var commands = List.of("status", "status primary", "why search", "why primary");
        assertThat(commands).noneMatch(command -> pipeline.answer(command).text().contains("HTTP 403"));

        failOver();

        assertThat(commands).allSatisfy(command -> assertThat(pipeline.answer(command).text()).contains(
                "Evenkeel fences primary: writes to the replicated indices of search get HTTP 403 there.",
                "lifts by itself", "evenkeel switch search --unblock"));
        assertThat(pipeline.call(0, "why standby")).doesNotContain("HTTP 403");

        pipeline.call(0, "hold primary --reason repair");
        pipeline.pass(Duration.ofSeconds(2));

        assertThat(commands).allSatisfy(command -> assertThat(pipeline.answer(command).text())
                .contains("primary may accept writes to search, although it is passive.")
                .doesNotContain("HTTP 403"));
    }

    @Test
    void statusAndWhySayThatTheFenceWasRestored() {
        failOver();
        var status = pipeline.fleet().service(new ServiceId("search")).orElseThrow();
        pipeline.pause();
        pipeline.publish(InMemoryPipeline.TOPICS.serviceStates(), status.withWriteBlock(BlockState.RESTORED_FENCE));

        assertThat(List.of("status", "why search", "why primary"))
                .allSatisfy(command -> assertThat(pipeline.answer(command).text()).contains("The fence was restored",
                        "evenkeel switch search --unblock"));
    }

    @Test
    void theHistoryHasTheApprovalAndCreditsTheFailoverToItsAuthor() {
        failOver();

        assertThat(history()).extracting(entry -> entry.kind().name(), PastEntry::by)
                .contains(tuple("APPROVAL", "ann (not verified)"), tuple("FAILOVER", "ann (not verified)"));
        assertThat(history()).extracting(PastEntry::title).noneMatch(title -> title.contains("Evenkeel"));
        assertThat(pipeline.fleet().recentChanges()).extracting(Change::text)
                .contains("ann (not verified) approved the failover of search: unreachable");
    }

    @Test
    void whyNamesTheMissingApprovalDuringTheDelayAndThePageThenNamesItsAuthor() {
        String incident = killPrimary();
        assertThat(pipeline.call(0, "why " + incident)).contains("a person must approve it");

        pipeline.call(0, "approve " + incident + " --reason unreachable --by ann");

        pipeline.passUntil(() -> assertThat(pipeline.fleet().alerts()).flatMap(Alert::lines)
                .contains("Approval: by ann (not verified): unreachable"));
    }

    @Test
    void whyShowsNoRateOfBadSearchesDuringAnOutage() {
        assertThat(pipeline.call(0, "why primary")).containsPattern("(?m)^vantage-a .* 0 %");

        killPrimary();

        assertThat(pipeline.call(0, "why primary")).contains("100 % failed")
                .containsPattern("(?m)^vantage-a .* not counted");
    }

    @Test
    void doctorDoesNotCallAnApprovalAFailure() {
        pipeline.call(0, "hold search --reason upgrade");
        pipeline.pass(Duration.ofSeconds(1));

        assertThat(PipelineChecks.failovers(pipeline.fleet())).extracting(finding -> String.valueOf(finding.text()))
                .anyMatch(text -> text.contains("hold"))
                .noneMatch(text -> text.contains("a person must approve it"));
    }

    @Test
    void thePreviewOfAnApprovalSaysWhatIsLostAndWhatToCheck() {
        var waiting = (ActionVerdict) pipeline.history().decisions(killPrimary()).getLast();

        var preview = Preview.ofApproval(waiting, pipeline.fleet().decision());

        assertThat(preview.losses()).singleElement()
                .asString()
                .contains("standby has every replicated write up to", "10:00:07 UTC");
        assertThat(preview.checks()).singleElement().asString().contains("applications still reach primary");
    }

    @Test
    void theChartHasTheWorstLagOfEachMinuteOfThePassiveClusterAndARestartedReaderKnowsTheSame() {
        var running = pipeline.history().recentLag();
        report("primary", SampleReadings.behind(Duration.ofDays(1), pipeline.now()));
        running.read(pipeline.fleet().decision());
        pipeline.pass(Duration.ofMinutes(1));
        report("standby", SampleReadings.behind(Duration.ofSeconds(40), pipeline.now()));
        report("standby", SampleReadings.behind(Duration.ofSeconds(2), pipeline.now()));

        var lag = running.read(pipeline.fleet().decision());

        assertThat(lag.get("search")).extracting(RecentLag.Minute::lagSeconds).containsExactly(3L, 41L);
        assertThat(pipeline.history().recentLag().read(pipeline.fleet().decision())).isEqualTo(lag);
    }

    @Test
    void theOverviewHasTheLagOfEachIndexAndTheHealthOfAClusterWithoutNodesUntilItFails() {
        var index = new CopiedIndices.Index("orders", 900, 4, pipeline.now().minusSeconds(3), null);
        report("standby", SampleReadings.behind(Duration.ofSeconds(3), pipeline.now())
                .withIndices(CopiedIndices.of(List.of(index))));

        assertThat(Overview.read(pipeline.fleet()).services().getFirst().copied().worst())
                .containsExactly(new Overview.Index("orders", 900, 4, 4L, null));
        killPrimary();
        var clusters = Overview.read(pipeline.fleet()).clusters();
        assertThat(clusters.getFirst().health()).isNull();
        assertThat(clusters.getLast().health().status()).isEqualTo(ClusterView.HealthStatus.GREEN);
    }

    @Test
    void theCommandLineAndTheReportSayWhoApproved() {
        String incident = failOver();

        assertThat(pipeline.call(0, "why " + incident)).contains("gates passed, approved by ann",
                "ann (not verified) approved the failover of search: unreachable");
        assertThat(pipeline.call(0, "why " + incident + " --output html"))
                .contains("ann (not verified) approved the failover of search: unreachable");
    }

    @Test
    void forcingASwitchToAClusterThatIsNotRewoundSaysWhatIsLost() {
        failOver();
        agent.reportCluster("primary", true);
        pipeline.pass(Duration.ofSeconds(5));

        String loss = "may lack every write that standby has accepted since the traffic moved";
        assertThat(pipeline.call(1, "status --failover search")).contains("--force catch-up", loss);
        assertThat(pipeline.call(1, "switch search --to primary --reason r"))
                .as("the standby works, so waiting loses nothing")
                .contains(loss, "primary is fenced, so it cannot catch up yet")
                .doesNotContain("--force catch-up");
    }

    @Test
    void aPageNeverSuggestsForceAsItsCommandBecauseStatusShowsThatWithoutTheLoss() {
        report("standby", SampleReadings.behind(Duration.ofMinutes(10), pipeline.now()));
        killPrimary();
        pipeline.pass(Duration.ofSeconds(20));

        assertThat(pipeline.fleet().alerts()).extracting(Alert::nextCommand)
                .noneMatch(text -> text.contains("--force"));
        assertThat(pipeline.fleet().alerts()).flatMap(Alert::lines)
                .filteredOn(line -> line.contains("--force catch-up"))
                .isNotEmpty()
                .allMatch(line -> line.contains("without the data that standby lacks"));
    }

    private void lackAliasForThreeMinutes() {
        var reading = DefinitionReading.of(new ServiceId("search"),
                List.of(new DefinitionDifference("orders", "orders: aliases.shop", "present", null, true)));
        for (int minute = 0; minute <= 3; minute++) {
            pipeline.pass(Duration.ofSeconds(minute == 0 ? 0 : 60));
            pipeline.publish(InMemoryPipeline.TOPICS.decisionInputs(), reading);
            report("standby", SampleReadings.behind(Duration.ofSeconds(3), pipeline.now()));
        }
        pipeline.checkTraffic("search", "primary");
    }

    @Test
    void aMissingAliasIsAnnouncedAndThePageOffersTheCommandThatMovesTrafficAnyway() {
        lackAliasForThreeMinutes();
        assertThat(pipeline.call(1, "status --failover search")).contains("aliases.shop", "ignoreDefinitions");

        pipeline.answer("approve " + killPrimary() + " --by ann --reason unreachable");
        pipeline.pass(Duration.ofSeconds(30));
        assertThat(pipeline.switched()).isEmpty();

        var page = pipeline.fleet().alerts().stream().filter(alert -> alert.title().contains("NOT moved")).toList();
        assertThat(page).singleElement().matches(alert -> alert.lines().toString().contains("aliases.shop"));
        String command = "switch search --to standby --force catch-up";
        assertThat(page.getFirst().lines()).anyMatch(line -> line.contains("evenkeel " + command));
        pipeline.call(0, command + " --reason r --dry-run");
    }

    @Test
    void aProcessThatStartsDuringTheOutageLearnsTheMissingAliasAndItsRepairMovesTheTraffic() {
        lackAliasForThreeMinutes();
        pipeline.answer("approve " + killPrimary() + " --by ann --reason unreachable");
        pipeline.pass(Duration.ofSeconds(30));
        assertThat(pipeline.switched()).isEmpty();

        var service = ConfigFile.read(pipeline.file()).policies().decision().services().getFirst();
        var known = pipeline.fleet().definitionDifferences(service).stream().map(DefinitionDifference::path).toList();
        pipeline.publish(InMemoryPipeline.TOPICS.decisionInputs(),
                new DefinitionReading(service.id(), List.of(), "no response", known));

        pipeline.passUntil(() -> assertThat(pipeline.switched()).hasSize(1));
    }

    @Test
    void theOfferToForceAnotherGateSaysWhatIsAtRisk() {
        pipeline.call(0, "hold search --reason r");
        pipeline.pass(Duration.ofSeconds(1));

        assertThat(pipeline.call(1, "switch search --to standby --reason r")).contains("--force hold",
                "may disrupt the work that the hold protects");
    }
}
