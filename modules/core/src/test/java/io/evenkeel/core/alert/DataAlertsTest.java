package io.evenkeel.core.alert;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionWorld;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.testing.SampleReadings;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DataAlertsTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final Service SEARCH = new Service(new ServiceId("search"), PRIMARY, STANDBY,
            DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG)));

    private static final IndexCheck FINE = new IndexCheck(PRIMARY, null, null);
    private static final Readiness.Block BEHIND = new Readiness.Block(GateName.CATCH_UP, "standby is behind");
    private static final String BLOCK = "orders has index.blocks.write";

    private final AlertState state = new AlertState(_ -> 0);
    private final List<Alert> alerts = new ArrayList<>();
    private Service service = SEARCH;
    private Instant now = T0;

    @BeforeEach
    void start() {
        cluster(PRIMARY, ClusterState.HEALTHY);
        cluster(STANDBY, ClusterState.HEALTHY);
        moveTo(PRIMARY);
    }

    @Test
    void aServiceThatCannotFailOverForHalfAnHourPagesUntilTheGatesPass() {
        tickFor(29 * 60);
        assertThat(named(AlertName.SERVICE_UNPROTECTED)).isEmpty();

        tickFor(60);
        tickFor(60);
        moveTo(PRIMARY, new Readiness(List.of(), List.of()));
        tickFor(1);

        assertThat(named(AlertName.SERVICE_UNPROTECTED)).extracting(Alert::severity, Alert::status)
                .containsExactly(tuple(Alert.Severity.PAGE, Alert.Status.FIRING),
                        tuple(Alert.Severity.PAGE, Alert.Status.RESOLVED));
    }

    @ParameterizedTest
    @EnumSource(names = {"HOLD", "ARMED"})
    void aServiceThatIsHeldOrInDryRunDoesNotPageForThat(GateName gate) {
        moveTo(PRIMARY, new Readiness(List.of(BEHIND, new Readiness.Block(gate, "by alex")), List.of()));
        tickFor(3_600);

        assertThat(named(AlertName.SERVICE_UNPROTECTED)).isEmpty();
    }

    @Test
    void anInitialSyncPagesOnlyWhenItMakesNoProgress() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        for (int minute = 0; minute < 60; minute++) {
            apply(new DecisionInput.ReplicationRead(SampleReadings.of(STANDBY, ReplicationReading.State.COPYING, null,
                    ReplicatedData.unusable(Cause.INITIAL_SYNC, now).withProgressAt(now), now)));
            tickFor(60);
        }
        assertThat(named(AlertName.SERVICE_UNPROTECTED)).isEmpty();

        tickFor(5 * 60);
        assertThat(named(AlertName.SERVICE_UNPROTECTED)).extracting(Alert::severity)
                .containsExactly(Alert.Severity.PAGE);
    }

    @Test
    void theWayBackIsAdvisedAndProtectionIsClaimedOnlyIfTheGatesAgree() {
        var recovering = new Readiness.Block(GateName.STANDBY, "primary has been HEALTHY for 5 s");
        moveTo(STANDBY, new Readiness(List.of(), List.of(recovering)));
        compareForAMinute(9, 9, null);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().command()).isNull();

        moveTo(PRIMARY);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().lines())
                .containsExactly("search runs on primary again. It cannot fail over yet: standby is behind");
    }

    @Test
    void aReportFromBeforeTheMoveDoesNotAccuseClientsOfWritingToTheOldCluster() {
        var old = SampleReadings.behind(Duration.ZERO, now);
        replicate(PRIMARY, ReplicationReading.State.WRITTEN, "another program has written", 0);
        tickFor(3_600);
        moveTo(STANDBY);
        apply(new DecisionInput.ReplicationRead(
                SampleReadings.of(PRIMARY, ReplicationReading.State.WRITTEN, "written", old, now)));
        tickFor(90);

        assertThat(named(AlertName.WRITES_SPLIT)).isEmpty();
    }

    /** The standby is active. The agents see a write block on the primary unless the state is NONE. */
    private void fenceFor(int minutes, BlockState block) {
        replicate(PRIMARY, ReplicationReading.State.REWINDING, "primary is fenced", 0);
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(SEARCH.id(), STANDBY, new ServicePhase.Stable(), T0, 1).withWriteBlock(block)));
        for (int check = 0; check < 2 * minutes; check++) {
            tickFor(30);
            from("a", new IndexCheck(PRIMARY, null, block == BlockState.NONE ? null : BLOCK));
        }
    }

    @Test
    void aFenceThatLiftsInTimeCausesNoAlertHoweverLongTheClusterWasDown() {
        cluster(PRIMARY, ClusterState.FAILED);
        fenceFor(60, BlockState.FENCE);
        cluster(PRIMARY, ClusterState.HEALTHY);
        fenceFor(5, BlockState.FENCE);
        fenceFor(5, BlockState.NONE);

        assertThat(List.of(AlertName.WRITES_BLOCKED, AlertName.WRITES_SPLIT, AlertName.INDEX_READ_ONLY))
                .flatMap(this::named)
                .isEmpty();
    }

    @Test
    void aFenceThatClientsKeepUpWarnsUntilItLifts() {
        fenceFor(7, BlockState.FENCE);
        fenceFor(1, BlockState.NONE);

        assertThat(named(AlertName.WRITES_BLOCKED)).extracting(Alert::severity, Alert::status)
                .containsExactly(tuple(Alert.Severity.WARN, Alert.Status.FIRING),
                        tuple(Alert.Severity.WARN, Alert.Status.RESOLVED));
    }

    @Test
    void aRestoredFencePagesAtOnceAndUntilItLifts() {
        fenceFor(0, BlockState.RESTORED_FENCE);
        tickFor(1);
        assertThat(named(AlertName.WRITES_SPLIT)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);

        fenceFor(5, BlockState.RESTORED_FENCE);
        assertThat(named(AlertName.WRITES_SPLIT)).allMatch(Alert::fires);

        fenceFor(1, BlockState.NONE);
        assertThat(named(AlertName.WRITES_SPLIT).getLast().fires()).isFalse();
    }

    private void failSomeSearches() {
        apply(new DecisionInput.ClusterChanged(new ClusterTransition(PRIMARY, ClusterState.HEALTHY,
                ClusterState.DEGRADED, ClusterCause.SEARCHES, now, 2, 1, now, "", Voters.of(3, 3), List.of(), List.of(),
                "r1", null, new SearchQuality(SearchQuality.Finding.FAILING, 34, 34, 0, 10, true, List.of()))));
    }

    @Test
    void aShareOfFailedSearchesDoesNotPageWhileTheClusterMayBeDying() {
        apply(new DecisionInput.NodeChanged(DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, now, 2)));
        failSomeSearches();
        tickFor(10);
        assertThat(named(AlertName.SEARCHES_FAILING)).extracting(Alert::severity).containsOnly(Alert.Severity.WARN);

        tickFor(10);
        assertThat(named(AlertName.SEARCHES_FAILING).getLast().severity()).isEqualTo(Alert.Severity.PAGE);
    }

    @Test
    void failingSearchesAdviseASwitchOnlyIfTheGatesAllowIt() {
        failSomeSearches();
        tickFor(10);
        assertThat(named(AlertName.SEARCHES_FAILING).getLast().command()).startsWith("evenkeel switch");

        moveTo(PRIMARY, new Readiness(List.of(), List.of(BEHIND)));
        assertThat(named(AlertName.SEARCHES_FAILING).getLast().command()).startsWith("evenkeel why");
    }

    @Test
    void aRefusedIndexIsNotSentToARewind() {
        replicate(STANDBY, ReplicationReading.State.REFUSED, "orders: its _source is filtered", 0);
        tickFor(10);

        assertThat(named(AlertName.REPLICATION_STOPPED).getLast().command()).startsWith("evenkeel status --failover");
    }

    @Test
    void thePageOfAFailoverNamesStrayDocumentsAndPendingDeletes() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        var data = new ReplicatedData(now,
                List.of(SampleReadings.lag(now.minusSeconds(2), now.minusSeconds(300), ReplicatedData.Activity.NONE)),
                List.of(new Flaw(Cause.FOREIGN_WRITES, "orders", 0, 900)), null);
        apply(new DecisionInput.ReplicationRead(
                SampleReadings.of(STANDBY, ReplicationReading.State.WRITTEN, "written", data, now)));
        cluster(PRIMARY, ClusterState.FAILED);
        tickFor(60);

        assertThat(named(AlertName.CLUSTER_FAILED).getLast().lines())
                .contains("standby has every replicated write up to " + Times.second(T0.minusSeconds(2))
                        + ", and every delete up to " + Times.second(T0.minusSeconds(300))
                        + "; another program has written to standby/orders");
    }

    @Test
    void aNameThatKeepsFindingTooLittleWarnsWhileThePrimaryIsHealthy() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        for (int minute = 0; minute < 4; minute++) {
            var data = new ReplicatedData(now, List.of(SampleReadings.lag(now, now, ReplicatedData.Activity.NONE)),
                    List.of(), null).withShortfalls(List.of(new ReplicatedData.Shortfall("live", 31, 2_000, true)));
            apply(new DecisionInput.ReplicationRead(
                    SampleReadings.of(STANDBY, ReplicationReading.State.COPYING, null, data, now)));
            tickFor(60);
        }

        assertThat(named(AlertName.STANDBY_BEHIND).getLast().lines())
                .anyMatch(line -> line.contains("a search of standby/live finds 31 of 2,000 documents"));
    }

    @Test
    void aLagThatLastsWarnsOnceWhileItGrows() {
        compareForAMinute(6, 5, null);
        assertThat(alerts).isEmpty();
        compareForAMinute(7, 5, null);
        compareForAMinute(8, 5, null);
        compareForAMinute(8, 8, null);
        assertThat(named(AlertName.STANDBY_BEHIND)).extracting(Alert::status)
                .containsExactly(Alert.Status.FIRING, Alert.Status.RESOLVED);
    }

    @Test
    void aQueuedIndexThatNoWriterAppliesWarns() {
        service = new Service(SEARCH.id(), PRIMARY, STANDBY)
                .with(List.of(new WriteQueue("products", DecisionPolicy.MAX_LAG)));
        for (int round = 0; round < 20; round++) {
            apply(new DecisionInput.QueueRead(new QueueReading(SEARCH.id(), STANDBY, "products", Duration.ZERO,
                    new QueueReading.Backlog(7, T0, 0), false, null, null)));
            tickFor(10);
        }
        assertThat(named(AlertName.STANDBY_BEHIND)).extracting(Alert::title)
                .containsExactly("search would not fail over, because standby is behind");
    }

    @Test
    void thePageOfAFailoverSaysHowManyDocumentsDiffer() {
        service = new Service(SEARCH.id(), PRIMARY, STANDBY)
                .with(List.of(new WriteQueue("products", DecisionPolicy.MAX_LAG)));
        apply(new DecisionInput.QueueRead(
                new QueueReading(SEARCH.id(), STANDBY, "products", Duration.ZERO, new QueueReading.Backlog(0, null, 0),
                        false, null, new QueueReading.Comparison(Coverage.all(300), 2, 2, null, null))));
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY);
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().lines())
                .contains("standby/products: 2 of 300 documents differ");
    }

    private void replicate(ClusterId into, ReplicationReading.State replication, @Nullable String problem, long saved) {
        service = new Service(SEARCH.id(), PRIMARY, STANDBY,
                DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG)));
        apply(new DecisionInput.ReplicationRead(
                SampleReadings.of(into, replication, problem, SampleReadings.behind(Duration.ofMillis(2_400), now), now)
                        .withUnreplicated(saved)));
    }

    /** Cases 238 and 240. */
    @Test
    void thePageOfAFailoverStatesOneTimeAndBlamesNoProgramForTheWritesOfApplications() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        var data = SampleReadings.behind(Duration.ofMillis(2_400), now);
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY);
        int published = named(AlertName.CLUSTER_FAILED).size();
        for (int round = 1; round < 20; round++) {
            tickFor(5);
            apply(new DecisionInput.ReplicationRead(SampleReadings.of(STANDBY, ReplicationReading.State.COPYING, null,
                    data.with(new Flaw(Cause.FOREIGN_WRITES, "orders", 3, 900)), now.minusMillis(70L * round))));
        }

        String complete = "standby has every replicated write up to " + Times.second(T0.minusMillis(2_400));
        assertThat(named(AlertName.CLUSTER_FAILED)).hasSize(published);
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().lines()).contains(complete);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().lines()).contains("When traffic moved: " + complete);
    }

    /** Case 239. */
    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "STOPPED", "WRITTEN"})
    void noOtherIndexHidesThatTheSourceHasLostDataAndNoAlertAdvisesARewind(ReplicationReading.State other) {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        apply(new DecisionInput.ReplicationRead(
                new ReplicationReading(
                        SEARCH.id(), STANDBY, List
                                .of(new ReplicationReading.Problem(other, "other", "its problem"),
                                        new ReplicationReading.Problem(ReplicationReading.State.SOURCE_LOST, "orders",
                                                "it was restored")),
                        0, SampleReadings.behind(Duration.ZERO, now), now)));
        tickFor(90);

        assertThat(named(AlertName.REPLICATION_STOPPED)).extracting(Alert::severity)
                .containsExactly(Alert.Severity.PAGE);
        assertThat(alerts.toString()).contains("other: its problem").doesNotContain("evenkeel rewind");
    }

    /** Case 234. */
    @Test
    void aConfirmedDifferenceInAReplicatedIndexPutsTheServiceAtRisk() {
        apply(new AlertInput.Reported(new ReplicationProblems(SEARCH.id()).differences(List.of("orders"), true)));

        assertThat(alerts).anyMatch(alert -> AlertName.endangersFailover(alert, SEARCH.id(), STANDBY));
    }

    @Test
    void writesToThePassiveSideOfAReplicationPageUntilItIsRewound() {
        replicate(PRIMARY, ReplicationReading.State.WRITTEN, "a report from the time when it was passive", 0);
        tickFor(90);
        assertThat(named(AlertName.WRITES_SPLIT)).isEmpty();

        replicate(STANDBY, ReplicationReading.State.WRITTEN, "another program has written", 0);
        tickFor(90);
        assertThat(named(AlertName.WRITES_SPLIT)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);

        replicate(STANDBY, ReplicationReading.State.COPYING, null, 1_200);
        apply(new DecisionInput.ReplicationRead(ReplicationReading.failed(SEARCH.id(), STANDBY, "no answer", now)));
        tickFor(10);
        assertThat(named(AlertName.WRITES_SPLIT).getLast().fires()).isFalse();
        assertThat(named(AlertName.UNREPLICATED_WRITES)).extracting(Alert::title)
                .containsExactly("The active cluster of service search lacks 1,200 unreplicated writes");
    }

    @Test
    void aReplicatedIndexThatIsEmptiedPagesAlthoughItsCopyIsEmptiedToo() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        compareForAMinute(100, 100, null);
        compareForAMinute(200, 100, null);
        compareForAMinute(100, 100, null);
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).isEmpty();

        IntStream.range(0, 3).forEach(_ -> compareForAMinute(1, 1, null));
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);

        IntStream.range(0, 60).forEach(_ -> compareForAMinute(1, 1, null));
        assertThat(named(AlertName.INDEX_UNAVAILABLE).getLast().fires()).isFalse();
    }

    @Test
    void aLongRebuildBehindAnAliasPagesNobody() {
        var type = new DefinitionDifference("orders", "orders: mappings.properties.price.type", "long", "float", true);
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        readDefinitionsFor(10, DefinitionReading.of(SEARCH.id(), List.of(type)));
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        tickFor(30);
        readDefinitionsFor(1, DefinitionReading.of(SEARCH.id(), List.of()));

        assertThat(named(AlertName.DEFINITIONS_DIFFER)).isEmpty();
    }

    @Test
    void aSourceThatHasLostDataPagesAndNamesTheSwitch() {
        replicate(STANDBY, ReplicationReading.State.SOURCE_LOST, "orders: the source was restored", 0);
        tickFor(10);

        assertThat(named(AlertName.REPLICATION_STOPPED).getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(named(AlertName.REPLICATION_STOPPED).getLast().lines().toString())
                .contains("evenkeel switch search --to standby");
        assertThat(named(AlertName.REPLICATION_STOPPED).getLast().lines()).filteredOn(line -> line.contains("--force"))
                .allMatch(line -> line.contains("With --force, standby "));
    }

    private void readDefinitionsFor(int minutes, DefinitionReading reading) {
        for (int round = 0; round <= 2 * minutes; round++) {
            apply(new DecisionInput.DefinitionsRead(reading));
            tickFor(30);
        }
    }

    @Test
    void aDefinitionThatStaysDifferentWarnsAndPagesIfItBreaksSearches() {
        var window = new DefinitionDifference("orders", "orders: settings.max_result_window", "50000", "10000", false);
        var type = new DefinitionDifference("orders", "orders: mappings.properties.price.type", "long", "float", true);
        readDefinitionsFor(2, DefinitionReading.of(SEARCH.id(), List.of(window)));
        assertThat(named(AlertName.DEFINITIONS_DIFFER)).isEmpty();

        readDefinitionsFor(3, DefinitionReading.of(SEARCH.id(), List.of(window, type)));
        assertThat(named(AlertName.DEFINITIONS_DIFFER)).extracting(Alert::severity)
                .containsExactly(Alert.Severity.WARN, Alert.Severity.PAGE);
        assertThat(named(AlertName.DEFINITIONS_DIFFER).getLast().lines()).contains(
                "orders: mappings.properties.price.type is long in primary, and float in standby",
                "orders: settings.max_result_window is 50000 in primary, and 10000 in standby");

        readDefinitionsFor(0, DefinitionReading.of(SEARCH.id(), List.of()));
        assertThat(named(AlertName.DEFINITIONS_DIFFER).getLast().fires()).isFalse();
    }

    @Test
    void definitionsThatCannotBeReadWarn() {
        readDefinitionsFor(6, new DefinitionReading(SEARCH.id(), List.of(), "standby: the cluster answers 403"));

        assertThat(named(AlertName.COMPARISON_FAILING).getLast().lines())
                .contains("definitions: standby: the cluster answers 403");
    }

    @Test
    void readsOfTheAgentsThatKeepFailingWarnUntilTheySucceed() {
        var sides = List.of(side(PRIMARY, 5, null), side(STANDBY, 5, null));
        for (int minute = 0; minute < 6; minute++) {
            assertThat(minute > 4 || named(AlertName.COMPARISON_FAILING).isEmpty()).isTrue();
            apply(new DecisionInput.DataCompared(
                    new DataComparison(SEARCH.id(), Duration.ZERO, sides, "primary: HTTP 400"), now));
            tickFor(60);
        }
        assertThat(named(AlertName.COMPARISON_FAILING).getLast().lines()).contains("indices: primary: HTTP 400");

        compareForAMinute(5, 5, null);
        assertThat(named(AlertName.COMPARISON_FAILING).getLast().fires()).isFalse();
    }

    @Test
    void usersThatDifferOnlyWarnAndOtherDifferencesDoNotDisplaceThem() {
        var user = new DefinitionDifference(null, "users.ann", null, "present", false);
        readDefinitionsFor(5, DefinitionReading.of(SEARCH.id(), List.of(user)));

        var alert = named(AlertName.DEFINITIONS_DIFFER).getLast();
        assertThat(alert.severity()).isEqualTo(Alert.Severity.WARN);
        assertThat(alert.title()).contains("have different users or roles");
        assertThat(alert.lines()).contains("users.ann is missing in primary, and present in standby");

        var scripts = IntStream.range(0, 30)
                .mapToObj(number -> new DefinitionDifference(null, "scripts." + number, "present", null, false));
        assertThat(DefinitionReading.of(SEARCH.id(), Stream.concat(scripts, Stream.of(user)).toList()).differences())
                .contains(user);
    }

    @Test
    void usersThatCannotBeReadWarnUntilTheyCan() {
        var compared = DefinitionReading.of(SEARCH.id(), List.of());
        readDefinitionsFor(6, compared.withAccessProblem("standby denies it"));

        var alert = named(AlertName.COMPARISON_FAILING).getLast();
        assertThat(alert.title()).startsWith("The users and roles of service search are not compared");
        assertThat(alert.lines()).contains("users and roles: standby denies it");

        readDefinitionsFor(0, compared);
        assertThat(named(AlertName.COMPARISON_FAILING).getLast().fires()).isFalse();
    }

    @Test
    void aResultThatIsTooOldWarns() {
        service = new Service(SEARCH.id(), PRIMARY, STANDBY)
                .with(List.of(new WriteQueue("products", DecisionPolicy.MAX_LAG)));
        apply(new DecisionInput.QueueRead(
                new QueueReading(SEARCH.id(), STANDBY, "products", Duration.ZERO, new QueueReading.Backlog(0, null, 0),
                        false, null, new QueueReading.Comparison(Coverage.all(300), 0, 0, T0, T0))));
        tickFor(31 * 60);
        tickFor(4 * 60);
        assertThat(named(AlertName.COMPARISON_FAILING)).isEmpty();

        tickFor(60);
        assertThat(named(AlertName.COMPARISON_FAILING).getLast().lines())
                .contains("products was last compared at 10:00 UTC");
    }

    @Test
    void thePageOfAFailoverNamesEachCaveat() {
        compareForAMinute(900, 899, null);
        readDefinitionsFor(0, DefinitionReading.of(SEARCH.id(),
                List.of(new DefinitionDifference("orders", "orders: aliases.shop", "present", null, true))));
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY);

        assertThat(String.join(" ", named(AlertName.CLUSTER_FAILED).getLast().lines())).contains("899 of 900",
                "aliases.shop");
    }

    @Test
    void missingComparisonsWarn() {
        tickFor(90);
        assertThat(named(AlertName.STANDBY_BEHIND).getLast().title()).endsWith("its data cannot be compared");
    }

    @Test
    void theOpenAlertSaysWhenThePrimaryHasCaughtUp() {
        moveTo(STANDBY);
        compareForAMinute(5, 9, null);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().title()).contains("has not caught up");
        compareForAMinute(9, 9, null);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().title()).contains("primary has caught up");
        tickFor(60);
        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().title()).contains("may lack data");
    }

    @Test
    void theAlertThatInvitesAFailbackNamesTheSavedWrites() {
        replicate(STANDBY, ReplicationReading.State.COPYING, null, 0);
        moveTo(STANDBY);
        // The primary has caught up before Evenkeel has counted the saved writes.
        for (long saved : List.of(0, 1)) {
            compare(9, 9, null);
            replicate(PRIMARY, ReplicationReading.State.COPYING, null, saved);
            tickFor(10);
        }

        var alert = named(AlertName.SERVICE_UNPROTECTED).getLast();
        assertThat(alert.title()).endsWith("primary has caught up");
        assertThat(alert.lines()).anyMatch(line -> line.contains("evenkeel rewind recover search"));
    }

    @Test
    void aPrimaryWithAnotherDefinitionIsNotCalledCaughtUp() {
        var window = new DefinitionDifference("orders", "orders: settings.max_result_window", "50000", "10000", false);
        moveTo(STANDBY);
        readDefinitionsFor(5, DefinitionReading.of(SEARCH.id(), List.of(window)));

        compareForAMinute(9, 9, null);

        assertThat(named(AlertName.SERVICE_UNPROTECTED).getLast().title()).endsWith("but its definitions differ");
    }

    @Test
    void aLagThatVariesWithinItsLimitDoesNotRepeatTheOpenAlert() {
        service = new Service(SEARCH.id(), PRIMARY, STANDBY)
                .with(List.of(new WriteQueue("products", DecisionPolicy.MAX_LAG)));
        moveTo(STANDBY);
        for (int writes = 1; writes <= 5; writes++) {
            apply(new DecisionInput.QueueRead(new QueueReading(SEARCH.id(), PRIMARY, "products", Duration.ZERO,
                    new QueueReading.Backlog(writes, now, 0), false, null, null)));
            tickFor(1);
        }
        assertThat(named(AlertName.SERVICE_UNPROTECTED)).extracting(Alert::title)
                .containsOnlyOnce("search runs on standby. primary has caught up");
    }

    @Test
    void onlyWritesAfterTheMoveAreSplit() {
        moveTo(STANDBY);
        compareForAMinute(9, 9, T0.minusSeconds(1));
        assertThat(named(AlertName.WRITES_SPLIT)).isEmpty();
        compareForAMinute(9, 9, T0.plusSeconds(1));
        assertThat(named(AlertName.WRITES_SPLIT)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);
    }

    @Test
    void splitWritesNameTheClientsThatTheEngineLists() {
        moveTo(STANDBY);
        var sides = List.of(side(PRIMARY, 9, T0.plusSeconds(1)), side(STANDBY, 9, null));
        var attempts = new WriteAttempts(List.of("10.0.0.7"), List.of("10.0.0.8"), false, null);

        apply(new DecisionInput.DataCompared(new DataComparison(SEARCH.id(), Duration.ZERO, sides, null, List.of(), now,
                List.of(new WriteActivity(PRIMARY, false, null, attempts))), now));
        tickFor(62);

        assertThat(named(AlertName.WRITES_SPLIT).getLast().lines().toString()).contains("10.0.0.7", "10.0.0.8");
    }

    @Test
    void aSlowClockOfKafkaDoesNotTurnAnEarlierWriteIntoASplitOne() {
        var behind = Duration.ofMinutes(6);
        moveTo(STANDBY);
        var sides = List.of(side(PRIMARY, 9, T0.plus(behind).minusSeconds(1)), side(STANDBY, 9, null));
        var comparison =
                new DataComparison(SEARCH.id(), Duration.ZERO, sides, null, List.of(), now.plus(behind), List.of());

        apply(new DecisionInput.DataCompared(comparison, now));
        tickFor(60);

        assertThat(named(AlertName.WRITES_SPLIT)).isEmpty();
    }

    @Test
    void thePageStaysUntilTheStandbyServesASearchThroughTheName() {
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY);
        checkName(STANDBY, false);
        checkName(PRIMARY, true);
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(alerts).noneMatch(alert -> alert.title().contains("works again"));
        checkName(STANDBY, true);
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().title()).startsWith("search works again");
    }

    @Test
    void anIndexThatWritersHaveCreatedAgainPagesUntilItIsRestored() {
        compareForAMinute(900, 900, null);
        compareForAMinute(3, 903, null);
        compareForAMinute(6, 906, null);
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);

        compareForAMinute(906, 906, null);
        assertThat(named(AlertName.INDEX_UNAVAILABLE).getLast().fires()).isFalse();
    }

    @Test
    void neitherALargerStandbyNorADeletionInBothIsALoss() {
        compareForAMinute(900, 90_000, null);
        compareForAMinute(3, 3, null);

        assertThat(named(AlertName.INDEX_UNAVAILABLE)).isEmpty();
    }

    @Test
    void thePageSaysThatSearchesFallBackOnlyWhileTheStandbyHasTheFallbackAlias() {
        apply(new DecisionInput.FallbackAliasRead(new FallbackAliasReading(SEARCH.id(), STANDBY, true, null)));
        cluster(PRIMARY, ClusterState.FAILED);
        tickFor(10);
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().title())
                .startsWith("search is down, but searches can fall back.");

        apply(new DecisionInput.FallbackAliasRead(new FallbackAliasReading(SEARCH.id(), STANDBY, false, null)));
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().title()).startsWith("search is down.");
    }

    private void check(IndexCheck... checks) {
        from("a", checks);
        tickFor(30);
    }

    private void from(String vantage, IndexCheck... checks) {
        var sides = List.of(side(PRIMARY, 9, null), side(STANDBY, 9, null));
        state.comparisons()
                .add(new DataComparison(SEARCH.id(), Duration.ZERO, sides, null, List.of(checks), now, List.of()),
                        vantage, now);
    }

    @Test
    void anIndexThatCannotBeSearchedPagesUntilASearchWorks() {
        var failing = new IndexCheck(PRIMARY, "orders: HTTP 500", null);
        check(failing);
        check(FINE);
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).as("after one failed check").isEmpty();

        check(failing);
        check(failing);
        cluster(PRIMARY, ClusterState.UNKNOWN);
        check();
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).extracting(Alert::severity).containsExactly(Alert.Severity.PAGE);

        check(FINE);
        check(FINE);
        assertThat(named(AlertName.INDEX_UNAVAILABLE).getLast().fires()).isFalse();
    }

    @Test
    void aWriteBlockPagesOnTheActiveSideAndWarnsOnTheOther() {
        IntStream.range(0, 2).forEach(_ -> check(new IndexCheck(STANDBY, null, BLOCK)));
        IntStream.range(0, 2).forEach(_ -> check(new IndexCheck(PRIMARY, null, BLOCK)));

        assertThat(named(AlertName.INDEX_READ_ONLY)).extracting(Alert::severity)
                .containsExactly(Alert.Severity.WARN, Alert.Severity.PAGE);
    }

    @Test
    void aWriteBlockThatEvenkeelMayHaveForgottenNamesTheCommandThatRemovesIt() {
        moveTo(STANDBY);
        IntStream.range(0, 2).forEach(_ -> check(new IndexCheck(PRIMARY, null, BLOCK)));

        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().lines())
                .anyMatch(line -> line.contains("evenkeel switch search --unblock"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, true, ''", "NONE, false, '. The move removes the block only if Evenkeel has set it'",
            "SWITCH, true,", "FENCE, true,"})
    void thePageOfAnOutageNamesAWriteBlockThatAFailoverMayNotRemove(BlockState own, boolean knowsMove, String doubt) {
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(SEARCH.id(), PRIMARY, new ServicePhase.Stable(), now, 1).withWriteBlock(own)
                        .withMove(knowsMove ? new TrafficMove(now, true) : null)));
        check(new IndexCheck(STANDBY, null, BLOCK));

        cluster(PRIMARY, ClusterState.FAILED);
        tickFor(30);

        assertThat(named(AlertName.CLUSTER_FAILED).getLast().lines()).filteredOn(line -> line.contains(BLOCK))
                .isEqualTo(doubt == null ? List.of() : List.of("standby would reject writes: " + BLOCK + doubt));
    }

    @ParameterizedTest
    @CsvSource({"NONE", "SWITCH", "FENCE"})
    void aBlockOfAKindThatEvenkeelNeverSetsIsNeverTakenForItsOwn(BlockState own) {
        String readOnly = "orders has index.blocks.read_only";
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(SEARCH.id(), PRIMARY, new ServicePhase.Stable(), now, 1).withWriteBlock(own)));
        IntStream.range(0, 2).forEach(_ -> check(new IndexCheck(STANDBY, null, readOnly)));
        assertThat(named(AlertName.INDEX_READ_ONLY)).singleElement()
                .satisfies(alert -> assertThat(alert.lines()).anyMatch(line -> line.contains(readOnly))
                        .noneMatch(line -> line.contains("--unblock")));

        cluster(PRIMARY, ClusterState.FAILED);
        tickFor(30);

        assertThat(named(AlertName.CLUSTER_FAILED).getLast().lines())
                .contains("standby would reject writes: " + readOnly);
    }

    @Test
    void thePageStaysWhileTheNewSideRefusesWritesAndThenNamesTheWayBack() {
        var blocked = new IndexCheck(STANDBY, null, BLOCK);
        check(blocked);
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY,
                new Readiness(List.of(BEHIND), List.of(new Readiness.Block(GateName.STANDBY, "primary is FAILED"))));
        checkName(STANDBY, true);
        check(blocked);
        check(blocked);
        assertThat(alerts).noneMatch(alert -> alert.title().contains("works again"));
        assertThat(named(AlertName.CLUSTER_FAILED).getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().command()).doesNotContain("switch");

        cluster(PRIMARY, ClusterState.HEALTHY);
        moveTo(STANDBY);
        check(blocked);

        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().command())
                .startsWith("evenkeel switch search --to primary");
    }

    @Test
    void theLastCheckOfAVantageThatHasLostTheClusterDoesNotPageForEver() {
        from("b", new IndexCheck(PRIMARY, "orders: timeout", null));
        for (int i = 0; i < 120; i++) {
            from("a", FINE);
            tickFor(30);
            from("b");
        }
        assertThat(named(AlertName.INDEX_UNAVAILABLE).stream().reduce((_, last) -> last).filter(Alert::fires))
                .as("after an hour")
                .isEmpty();
    }

    @Test
    void oneOfThreeVantagesDoesNotPage() {
        for (int i = 0; i < 5; i++) {
            from("a", FINE);
            from("b", FINE);
            from("c", new IndexCheck(PRIMARY, "orders: timeout", BLOCK));
            tickFor(30);
        }
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).isEmpty();
        assertThat(named(AlertName.INDEX_READ_ONLY)).isEmpty();
    }

    @Test
    void oneFailedCheckDoesNotPageIfTheNextComparisonIsSlow() {
        from("a", new IndexCheck(PRIMARY, "orders: timeout", null));
        tickFor(36);
        from("a", FINE);
        tickFor(1);
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).isEmpty();
    }

    @Test
    void aWarningAboutTheStandbyDoesNotTurnOneCheckOfTheActiveSideIntoAPage() {
        var standby = new IndexCheck(STANDBY, null, BLOCK);
        for (int i = 0; i < 3; i++) {
            from("a", FINE, standby);
            tickFor(30);
        }
        from("a", new IndexCheck(PRIMARY, null, BLOCK), standby);
        tickFor(1);
        assertThat(named(AlertName.INDEX_READ_ONLY)).noneMatch(alert -> alert.severity() == Alert.Severity.PAGE);
    }

    @Test
    void theReadOnlyPageStaysWhileAFailedSearchHidesTheBlock() {
        for (int i = 0; i < 3; i++) {
            from("a", new IndexCheck(PRIMARY, null, BLOCK));
            tickFor(30);
        }
        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().fires()).isTrue();
        from("a", new IndexCheck(PRIMARY, "orders: HTTP 429", null));
        tickFor(1);
        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().fires()).isTrue();
    }

    @Test
    void anIndexThatFailsEveryOtherCheckPages() {
        for (int i = 0; i < 40; i++) {
            from("a", i % 2 == 0 ? new IndexCheck(PRIMARY, "orders: HTTP 500", null) : FINE);
            tickFor(30);
        }
        assertThat(named(AlertName.INDEX_UNAVAILABLE)).isNotEmpty();
    }

    @Test
    void theWayBackIsNotAClusterThatCannotSearchTheIndex() {
        for (int i = 0; i < 3; i++) {
            from("a", new IndexCheck(PRIMARY, null, BLOCK), new IndexCheck(STANDBY, "orders: HTTP 500", null));
            tickFor(30);
        }
        assertThat(named(AlertName.INDEX_READ_ONLY).getLast().title()).doesNotContain("You can switch");
    }

    @Test
    void aFailoverToASideThatCannotSearchTheIndexDoesNotSayThatItWorksAgain() {
        var broken = new IndexCheck(STANDBY, "orders: HTTP 500", null);
        from("a", FINE, broken);
        tickFor(30);
        cluster(PRIMARY, ClusterState.FAILED);
        tickFor(30);
        from("a", broken);
        moveTo(STANDBY);
        checkName(STANDBY, true);
        tickFor(5);
        assertThat(alerts).extracting(Alert::title).noneMatch(title -> title.contains("works again"));
    }

    private List<Alert> named(AlertName name) {
        return alerts.stream().filter(alert -> alert.label(Labels.NAME).equals(name.label())).toList();
    }

    private void checkName(ClusterId leadsTo, boolean searchable) {
        apply(new DecisionInput.TrafficChecked(new TrafficCheck(SEARCH.id(), Duration.ZERO, "standby", leadsTo.value(),
                searchable, List.of(), List.of())));
    }

    private void compareForAMinute(int onPrimary, int onStandby, @Nullable Instant onlyOnPrimary) {
        compare(onPrimary, onStandby, onlyOnPrimary);
        tickFor(60);
    }

    private void compare(int onPrimary, int onStandby, @Nullable Instant onlyOnPrimary) {
        var sides = List.of(side(PRIMARY, onPrimary, onlyOnPrimary), side(STANDBY, onStandby, null));
        apply(new DecisionInput.DataCompared(new DataComparison(SEARCH.id(), Duration.ZERO, sides, null), now));
    }

    private static Side side(ClusterId cluster, int count, @Nullable Instant uncopied) {
        var all = new Documents(count, T0);
        return new Side(cluster, List.of(new IndexData("orders", true, all, all, uncopied)), List.of());
    }

    private void tickFor(int seconds) {
        apply(new DecisionInput.Ticked());
        now = now.plusSeconds(seconds);
        apply(new DecisionInput.Ticked());
    }

    private void cluster(ClusterId cluster, ClusterState to) {
        apply(new DecisionInput.ClusterChanged(DecisionWorld.transition(cluster, ClusterState.UNKNOWN, to, now, 1)));
    }

    /** The gates allow a switch, but no failover. */
    private void moveTo(ClusterId active) {
        moveTo(active, new Readiness(List.of(BEHIND), List.of()));
    }

    private void moveTo(ClusterId active, Readiness gates) {
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(SEARCH.id(), active, new ServicePhase.Stable(), now, 1).withReadiness(gates)));
    }

    private void apply(DecisionInput input) {
        apply(new AlertInput.Shared(input));
    }

    private void apply(AlertInput input) {
        alerts.addAll(AlertRules.apply(state, new AlertPolicy(List.of(service), Set.of()), input, now));
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "QUORUM_LOST", "OVERLOADED", "UNKNOWN"})
    void aServiceWorksAgainOnlyWhileItsNewClusterDoes(ClusterState failure) {
        cluster(STANDBY, ClusterState.HEALTHY);
        cluster(PRIMARY, ClusterState.FAILED);
        moveTo(STANDBY);
        checkName(STANDBY, true);

        cluster(STANDBY, failure);
        tickFor(15);
        assertThat(lastAbout(PRIMARY).title())
                .isEqualTo("primary is down, and standby, which has the traffic of search, is " + failure);

        cluster(STANDBY, ClusterState.HEALTHY);
        tickFor(1);
        assertThat(lastAbout(PRIMARY).title()).startsWith("search works again");
    }

    @Test
    void aDeadStandbyDoesNotClaimThatUsersAreServedByADeadPrimary() {
        cluster(PRIMARY, ClusterState.FAILED);
        cluster(STANDBY, ClusterState.FAILED);
        tickFor(15);
        assertThat(lastAbout(STANDBY).title())
                .isEqualTo("standby is down, and primary, which has the traffic of search, is FAILED");
        assertThat(lastAbout(STANDBY).lines()).noneMatch(line -> line.contains("No user is affected"));
    }

    private Alert lastAbout(ClusterId cluster) {
        return alerts.stream().filter(alert -> alert.subject().equals(cluster.value())).toList().getLast();
    }
}
