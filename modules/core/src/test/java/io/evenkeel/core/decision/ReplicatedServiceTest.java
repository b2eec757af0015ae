package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.RewindPermit.Mode;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.testing.SampleReadings;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gate, the fallback alias and the permit of a service with {@code syncedBy: replication}. */
class ReplicatedServiceTest {

    private static final Service SEARCH = new Service(SERVICE, PRIMARY, STANDBY,
            DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG)));

    private final DecisionWorld world =
            new DecisionWorld(DecisionPolicy.defaults("r1", List.of(SEARCH)).withArmed(true));

    private static DataComparison.Side side(ClusterId cluster, int count) {
        var documents = new IndexData.Documents(count, null);
        return new DataComparison.Side(cluster, List.of(new IndexData("orders", true, documents, documents, null)),
                List.of());
    }

    /** The counts differ, as they do under writes. */
    private void compare() {
        world.later(1)
                .apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO,
                        List.of(side(PRIMARY, 900), side(STANDBY, 500)), null), world.now));
    }

    private void read(State state, int lagSeconds, Flaw... flaws) {
        compare();
        read(STANDBY, state, SampleReadings.behind(Duration.ofSeconds(lagSeconds), world.now, flaws));
    }

    private void read(ClusterId cluster, State state, ReplicatedData data) {
        world.apply(
                new DecisionInput.ReplicationRead(SampleReadings.of(cluster, state, "its problem", data, world.now)));
    }

    private void readLag(Instant writesAsOf, Instant deletesAsOf, Gaps.Gap... pauses) {
        read(STANDBY, State.COPYING, new ReplicatedData(world.now, List.of(
                SampleReadings.lag(writesAsOf, deletesAsOf, new ReplicatedData.Activity(null, List.of(pauses), null))),
                List.of(), null));
    }

    private FallbackAlias.Wish aliasOf(ClusterId cluster) {
        return status().fallbackAlias(cluster).orElseThrow().wish();
    }

    /** Lets the cluster fail, and returns what the gate catch-up says when the failover delay has passed. */
    private GateAnswer catchUpAfterDeathOf(ClusterId cluster) {
        world.cluster(cluster, ClusterState.FAILED).later(100);
        return world.verdicts()
                .getLast()
                .gates()
                .stream()
                .filter(answer -> answer.gate() == GateName.CATCH_UP)
                .findFirst()
                .orElseThrow();
    }

    private void assertFailsOver() {
        var answer = catchUpAfterDeathOf(PRIMARY);
        assertThat(world.requested()).as(answer.detail()).containsExactly("move search from primary to standby");
    }

    private void assertStays(String reason) {
        assertThat(catchUpAfterDeathOf(PRIMARY).detail()).contains(reason);
        assertThat(world.requests).isEmpty();
    }

    private DataVerdict verdict() {
        return world.state.comparisons().about(SEARCH, STANDBY, world.now).judge(Strictness.IN_SYNC);
    }

    private ServiceStatus status() {
        return world.state.services().get(SERVICE.value()).status();
    }

    private void assertPermit(Mode mode, String reason) {
        assertThat(status().rewind().mode() + ": " + status().rewind().reason()).startsWith(mode.name())
                .contains(reason);
    }

    private void route53LeadsToTheStandby() {
        world.later(1)
                .apply(new DecisionInput.TrafficChecked(new TrafficCheck(SERVICE, Duration.ZERO, STANDBY.value(),
                        STANDBY.value(), true, List.of(), List.of())));
    }

    private void liftFence() {
        world.later(300).answer(ActionOutcome.Status.SUCCEEDED);
    }

    private void readStandbyAlone() {
        world.later(1)
                .apply(new DecisionInput.DataCompared(
                        new DataComparison(SERVICE, Duration.ZERO, List.of(side(STANDBY, 500)), null), world.now));
    }

    @Test
    void theFallbackReturnsAfterAHoldInALongOutageThatTheWriterHasNotSurvived() {
        read(State.COPYING, 3);
        compare();
        world.hold("standby").cluster(PRIMARY, ClusterState.FAILED).later(3000);
        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.REMOVE);

        world.release("standby");
        readStandbyAlone();
        assertThat(status().fallbackAlias(STANDBY).orElseThrow().checkedAt()).isEqualTo(world.now);
    }

    @Test
    void onlyTheLagOfTheReplicationCountsAndItGrowsWithoutReadings() {
        compare();
        assertThat(verdict()).isInstanceOf(DataVerdict.Unknown.class);

        read(State.COPYING, 2);
        assertThat(verdict().detail()).isEqualTo("standby/orders is 2 s behind, 120 s allowed");
        assertThat(status().fallbackAlias(STANDBY).orElseThrow().wish()).isEqualTo(FallbackAlias.Wish.SET);

        world.later(120)
                .apply(new DecisionInput.ReplicationRead(
                        ReplicationReading.failed(SERVICE, STANDBY, "no answer", world.now)));
        compare();
        assertThat(verdict())
                .isEqualTo(new DataVerdict.Behind("standby/orders is 123 s behind, 120 s allowed: no answer"));
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "STOPPED", "WRITTEN"})
    void aLabelRefusesASwitchButNeitherBlocksAFailoverNorRemovesTheAlias(State state) {
        read(State.COPYING, 0);
        read(state, 16, new Flaw(Cause.FOREIGN_WRITES, "orders", 0, 500));

        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.SET);
        assertThat(status().readiness().failover()).isEmpty();
        assertThat(status().readiness().refusesSwitch(GateName.CATCH_UP)).isTrue();
        assertFailsOver();
    }

    @ParameterizedTest
    @CsvSource({"INITIAL_SYNC, 0, is in its initial sync", "NEEDS_REWIND, 0, is not rewound yet",
            "HISTORY_CHANGED, 0, was restored", "NOT_COPIED, 0, has no copy of orders", "DELETED, 0, was deleted",
            "CLOSED, 0, is closed", "FOREIGN_WRITES, 11, lacks 11 of", "REJECTED, 11, has rejected 11 of"})
    void missingDataRemovesTheAliasAtOnceAndBlocksAFailoverWhateverTheLabelIs(Cause cause, long missing,
            String reason) {
        read(State.COPYING, 0);
        read(State.COPYING, 0, new Flaw(cause, "orders", missing, 1_000));

        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.REMOVE);
        assertStays(reason);
    }

    /** Case 247. */
    @Test
    void aGrowingLagCausesNoNewStateAndNoRoutingCheck() {
        read(State.COPYING, 0);
        var ready = status();
        read(State.COPYING, 990);
        world.later(90);
        read(State.COPYING, 995);
        var blocked = status();
        read(State.COPYING, 1_001);

        assertThat(status()).isNotEqualTo(blocked)
                .matches(blocked::differsOnlyInNumbers)
                .matches(ready::hasSameRouting);
        assertThat(status().differsOnlyInNumbers(ready)).isFalse();
    }

    private void readStuckCopy(int lagSeconds) {
        compare();
        var asOf = world.now.minusSeconds(lagSeconds);
        var indices = CopiedIndices.of(List.of(new CopiedIndices.Index("orders", 500, 40, asOf, null)));
        read(STANDBY, State.COPYING, new ReplicatedData(world.now,
                List.of(ReplicatedData.Lag.completeAsOf("orders", asOf)), List.of(), null, null, indices, List.of()));
    }

    @ParameterizedTest
    @CsvSource({"100, true", "130, false"})
    void whileThePrimaryHangsThePredictionIsTheVerdictThatItsFailoverGets(int lagBefore, boolean moves) {
        readStuckCopy(lagBefore);
        var firstFailure = world.now;
        world.later(40).cluster(PRIMARY, ClusterState.OVERLOADED, ClusterCause.UNANSWERED, firstFailure);
        readStandbyAlone();

        var predicted = FailoverCheck.of(world.state, world.policy, SEARCH, world.now);
        assertThat(predicted.obstacles().stream().noneMatch(GateAnswer::blocks)).isEqualTo(moves);
        assertThat(status().readiness().findObstacle().isEmpty()).isEqualTo(moves);
        world.later(10).cluster(PRIMARY, ClusterState.FAILED, ClusterCause.NONE, firstFailure).later(50);
        assertThat(world.requested().isEmpty()).isNotEqualTo(moves);
    }

    @Test
    void theKnownNumberOfMissingWritesIsNamedBeforeAndAfterTheMove() {
        String missing = "standby lacks at least 40 writes, in orders";
        readStuckCopy(8);

        assertThat(catchUpAfterDeathOf(PRIMARY).detail()).contains(missing);
        var data = world.state.comparisons().about(SEARCH, STANDBY, world.now);
        assertThat(data.describeLoss(Strictness.LEAVE_FAILED).getFirst()).startsWith(missing);
        world.answer(ActionOutcome.Status.SUCCEEDED);
        assertThat(status().active()).isEqualTo(STANDBY);
        assertThat(data.describeCompleteness()).get().asString().startsWith(missing);
    }

    @Test
    void aRequiredApprovalIsNoObstacle() {
        var approval = new Readiness.Block(GateName.APPROVAL, "a person must approve it");
        var witness = new Readiness.Block(GateName.WITNESS, "seen from one Region");

        assertThat(new Readiness(List.of(witness, approval), List.of()).findObstacle()).isEmpty();
        assertThat(new Readiness(List.of(witness), List.of()).findObstacle()).contains(witness);
    }

    @Test
    void onePercentMayBeMissing() {
        read(State.WRITTEN, 0, new Flaw(Cause.FOREIGN_WRITES, "orders", 10, 1_000));

        assertFailsOver();
    }

    @Test
    void anUnknownAmountBlocks() {
        read(State.COPYING, 0, new Flaw(Cause.UNKNOWN, "orders"));

        assertStays("standby/orders cannot be checked");
    }

    @Test
    void theTimeBetweenTwoCrashesCounts() {
        read(State.COPYING, 1);
        for (int crash = 0; crash < 4; crash++) {
            world.cluster(PRIMARY, ClusterState.FAILED).later(60).cluster(PRIMARY, ClusterState.DEGRADED).later(30);
        }

        assertStays("is 121 s behind");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "121, false"})
    void theTimeInWhichAShardWasLostIsNoLagAndIsNotSubtractedTwice(int earlierLag, boolean passes) {
        read(State.COPYING, 0);
        var lostAt = world.now;
        world.loseMaster(PRIMARY).later(300).cluster(PRIMARY, ClusterState.DEGRADED).later(300);
        readLag(lostAt.minusSeconds(earlierLag), lostAt.minusSeconds(earlierLag), new Gaps.Gap(lostAt, world.now));

        assertThat(catchUpAfterDeathOf(PRIMARY).isYes()).isEqualTo(passes);
    }

    @Test
    void overdueDeletesRemoveTheAliasWhileTheSourceIsHealthyButBlockNoFailover() {
        var deletesAsOf = world.now;
        for (int round = 0; round < 20; round++) {
            world.later(9);
            compare();
            readLag(world.now, deletesAsOf);
        }

        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.REMOVE);
        assertFailsOver();
    }

    private void compareStandby(int count, String history) {
        var side = new DataComparison.Side(STANDBY, side(STANDBY, count).indices(), List.of(), false, history);
        world.later(1)
                .apply(new DecisionInput.DataCompared(
                        new DataComparison(SERVICE, Duration.ZERO, List.of(side(PRIMARY, 900), side), null),
                        world.now));
    }

    @ParameterizedTest
    @CsvSource({"900, same, true", "450, same, false", "900, restored, false"})
    void theAgentsNoticeWhatHappensToTheStandbyWhileNoWriterChecksIt(int documents, String history, boolean passes) {
        read(State.COPYING, 0);
        compareStandby(900, "same");
        world.later(60);
        compareStandby(documents, history);

        assertThat(catchUpAfterDeathOf(PRIMARY).isYes()).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"same, true", "restored, false"})
    void aStandbyThatReturnsWithoutAWriterMustHaveKeptItsShards(String history, boolean passes) {
        read(State.COPYING, 0);
        compareStandby(900, "same");
        world.later(1).cluster(STANDBY, ClusterState.FAILED).later(5).cluster(STANDBY, ClusterState.HEALTHY);
        compareStandby(900, history);

        assertThat(catchUpAfterDeathOf(PRIMARY).isYes()).isEqualTo(passes);
    }

    @Test
    void canFailoverAssumesThatThePrimaryHasTakenWritesUntilNow() {
        read(State.COPYING, 150);

        assertThat(FailoverCheck.of(world.state, world.policy, SEARCH, world.now).decision().decidedBy())
                .contains(GateName.CATCH_UP);
    }

    private void switchToTheStandby() {
        read(State.COPYING, 1);
        world.switchTo("search", STANDBY.value());
        world.proceedTo(OperationStep.AWAITING_CLIENTS);
    }

    @ParameterizedTest
    @CsvSource({"21, true", "121, false"})
    void afterAPlannedSwitchTheOldClusterIsCompleteUpToTheMove(int seconds, boolean passes) {
        var longAgo = world.now.minusSeconds(3_600);
        switchToTheStandby();
        world.later(seconds);
        read(PRIMARY, State.WRITTEN, SampleReadings.behind(Duration.ZERO, longAgo));

        assertThat(status().move().isVerified()).isTrue();
        assertThat(catchUpAfterDeathOf(STANDBY).isYes()).isEqualTo(passes);
        assertThat(world.requested().getLast().startsWith("remove")).as("%s", world.requested()).isEqualTo(passes);
    }

    @Test
    void afterAnyOtherMoveAnEarlierReportDoesNotMakeTheOldClusterUsable() {
        read(State.COPYING, 1);
        var beforeTheMove = SampleReadings.behind(Duration.ZERO, world.now);
        route53LeadsToTheStandby();
        read(PRIMARY, State.WRITTEN, beforeTheMove);

        assertThat(world.state.comparisons().replication(SEARCH, PRIMARY).orElseThrow().reading().state())
                .isEqualTo(State.REWINDING);
        assertThat(catchUpAfterDeathOf(STANDBY).detail()).contains("primary is not rewound yet");
    }

    @Test
    void theFirstDocumentsOfAnIndexTakeNoFallbackAliasAway() {
        read(State.COPYING, 1);
        var young = new IndexData("orders", true, new IndexData.Documents(9, null), IndexData.Documents.NONE, null);

        world.later(1)
                .apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO,
                        List.of(new DataComparison.Side(PRIMARY, List.of(young), List.of()), side(STANDBY, 0)), null),
                        world.now));

        assertThat(status().fallbackAlias(STANDBY).orElseThrow().wish()).isEqualTo(FallbackAlias.Wish.SET);
        assertThat(verdict().allowsMove()).isTrue();
    }

    @Test
    void theStandbyOfAPrimaryThatHasLostDataKeepsItsFallbackAliasAndMayTakeOver() {
        read(State.SOURCE_LOST, 2);

        assertThat(status().fallbackAlias(STANDBY).orElseThrow().wish()).isEqualTo(FallbackAlias.Wish.SET);
        assertThat(verdict().allowsMove()).isTrue();
    }

    @Test
    void aRejectedDocumentStopsASwitchButNoFailover() {
        read(State.COPYING, 0, new Flaw(Cause.REJECTED, "orders", 1, 900));
        var data = world.state.comparisons().about(SEARCH, STANDBY, world.now);

        assertThat(data.judge(Strictness.LEAVE_WORKING).allowsMove()).isTrue();
        assertThat(data.judge(Strictness.SWITCH).detail()).isEqualTo("standby/orders has rejected 1 of 900 documents");
    }

    @Test
    void aRewindStartsByItselfOnlyIfItIsArmedAndNothingStopsIt() {
        assertPermit(Mode.MANUAL, "has not seen the traffic move");
        read(State.COPYING, 1);
        route53LeadsToTheStandby();
        liftFence();
        assertThat(status().rewind()).isEqualTo(RewindPermit.AUTOMATIC);

        world.cluster(PRIMARY, ClusterState.FAILED);
        assertPermit(Mode.STOPPED, "primary is FAILED");
        world.cluster(PRIMARY, ClusterState.HEALTHY).hold("primary");
        assertPermit(Mode.STOPPED, "alex holds primary");
        world.release("primary").hold("standby");
        assertThat(status().rewind().mode()).isEqualTo(Mode.AUTOMATIC);
        world.set(OperatorOverride.Kind.DISARM, "search");
        assertPermit(Mode.MANUAL, "dry run");
    }

    @Test
    void aStandbyThatGotTheTrafficWhileItWasBehindNeverRewindsThePrimaryByItself() {
        read(State.COPYING, 500);
        route53LeadsToTheStandby();
        read(State.COPYING, 0);
        liftFence();

        assertPermit(Mode.MANUAL, "when the traffic moved, standby/orders is 501 s behind");
    }

    @ParameterizedTest
    @CsvSource({"20, AUTOMATIC", "500, MANUAL"})
    void writesThatRoute53HasJustSentToTheStandbyAreNoObstacle(int lagSeconds, Mode expected) {
        read(State.WRITTEN, lagSeconds);

        route53LeadsToTheStandby();
        liftFence();

        assertThat(status().rewind().mode()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"WRITTEN, true", "STOPPED, true", "SOURCE_LOST, false", "COPYING, false"})
    void aRefusedSwitchOffersTheRewindInsteadOfForceIfThatHelps(State state, boolean helps) {
        read(state, 600);

        var plan = world.plan(world.switchTo("search", "standby"));

        assertThat(plan.describeRepair(GateName.CATCH_UP).orElse("").endsWith("evenkeel rewind search"))
                .isEqualTo(helps);
        assertThat(plan.gates()).filteredOn(gate -> gate.gate() == GateName.CATCH_UP)
                .singleElement()
                .matches(gate -> !gate.isYes() && gate.remedies().isEmpty() == helps);
    }

    @Test
    void afterAPlannedSwitchTheCopyingBackWaitsForTheUnblock() {
        switchToTheStandby();

        assertPermit(Mode.STOPPED, "the write block of a switch");
        assertThat(status().rewind().reason()).as("the writer repeats it after the block has ended")
                .doesNotContain("--unblock");
    }

    /** The rewind would take the foreign deletes for deletes of the application, and repeat them in the primary. */
    @Test
    void aStandbyThatLackedDocumentsAtAFailoverNeverRewindsThePrimaryByItself() {
        read(State.WRITTEN, 16, new Flaw(Cause.FOREIGN_WRITES, "orders", 10_000, 1_000_000));
        assertFailsOver();

        world.answer(ActionOutcome.Status.SUCCEEDED).cluster(PRIMARY, ClusterState.HEALTHY);
        liftFence();

        assertThat(status().active()).isEqualTo(STANDBY);
        assertThat(status().rewind().mode()).isEqualTo(Mode.MANUAL);
    }

    @Test
    void theTimeInWhichKafkaHasDelayedTheOutcomeOfASwitchCountsAsLag() {
        read(State.COPYING, 1);
        world.switchTo("search", STANDBY.value());
        world.proceedTo(OperationStep.MOVING_TRAFFIC);
        // Route 53 was changed at once, so the standby takes writes during these ten minutes.
        world.now = world.now.plusSeconds(600);
        world.answer(ActionOutcome.Status.SUCCEEDED);

        assertThat(status().active()).isEqualTo(STANDBY);
        var answer = catchUpAfterDeathOf(STANDBY);
        assertThat(answer.isYes()).as(answer.detail()).isFalse();
    }

    /** A cluster has no report after its state was deleted, or after an entry was added to the service. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterThatHasLostItsReportIsUnknownAlsoIfItOnceHadTheTraffic(boolean hasHadTraffic) {
        var comparisons = world.state.comparisons();
        if (hasHadTraffic) {
            comparisons.noteMove(SEARCH, STANDBY, new TrafficMove(world.now, false));
        }
        world.later(86_400);
        read(State.COPYING, 1);
        assertThat(comparisons.about(SEARCH, STANDBY, world.now).judge(Strictness.LEAVE_FAILED).allowsMove()).isTrue();

        world.later(5)
                .apply(new DecisionInput.ReplicationRead(
                        SampleReadings.of(STANDBY, State.COPYING, "no writer has started to copy", null, world.now)));

        assertStays("cannot be checked");
    }

    @Test
    void anAnnouncedCloseWithdrawsTheAliasForAsLongAsItLastsButBlocksNoFailover() {
        read(State.COPYING, 0);
        read(State.COPYING, 0, new Flaw(Cause.CLOSING, "orders"));
        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.REMOVE);

        read(State.COPYING, 0);
        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.SET);

        read(State.COPYING, 0, new Flaw(Cause.CLOSING, "orders"));
        assertFailsOver();
    }

    @ParameterizedTest
    @ValueSource(strings = {"search", "primary", "standby"})
    void anyHoldBlocksClosingAndExpiry(String subject) {
        read(State.COPYING, 0);
        assertThat(status().rewind().closeBlocker()).isNull();
        assertThat(status().rewind().expiryBlocker()).isNull();

        world.hold(subject).later(1);

        assertThat(status().rewind().closeBlocker()).contains("holds " + subject);
        assertThat(status().rewind().expiryBlocker()).contains("holds " + subject);
    }

    @ParameterizedTest
    @EnumSource(names = "HEALTHY", mode = EnumSource.Mode.EXCLUDE)
    void aCopyIsClosedOnlyWhileItsSourceIsHealthy(ClusterState state) {
        read(State.COPYING, 0);

        world.cluster(PRIMARY, state).later(1);

        assertThat(status().rewind().closeBlocker()).isNotNull();
    }

    @Test
    void noCopyIsClosedFromTheFirstStepOfASwitch() {
        read(State.COPYING, 0);

        var _ = world.switchTo("search", "standby");

        assertThat(status().rewind().closeBlocker()).contains("is moving");
    }

    @Test
    void deletedDocumentsInTheCopyEndTheFallbackAndBlockASwitchButKeepNoTrafficOnADeadCluster() {
        read(State.COPYING, 0);
        for (int round = 0; round < 3; round++) {
            world.later(30);
            read(State.COPYING, 0, new Flaw(Cause.DIFFERS, "orders", 0, 52_000_000).withUndeleted(50_000));
        }

        assertThat(aliasOf(STANDBY)).isEqualTo(FallbackAlias.Wish.REMOVE);
        var data = world.state.comparisons().about(SEARCH, STANDBY, world.now);
        assertThat(List.of(Strictness.LEAVE_WORKING, Strictness.SWITCH)).map(each -> data.judge(each).detail())
                .containsOnly("standby/orders still has about 50,000 deleted documents");
        assertThat(data.describeProblems()).containsExactly("standby/orders still has about 50,000 deleted documents");
        assertFailsOver();
    }

    @Test
    void deletedDocumentsDoNotHideMissingOnes() {
        read(State.COPYING, 0, new Flaw(Cause.DIFFERS, "orders", 500, 1_000).withUndeleted(500));

        assertStays("lacks about 500 of");
    }
}
