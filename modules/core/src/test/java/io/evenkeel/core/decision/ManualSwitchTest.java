package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.action.Mandate;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A person moves a service, and no write block stays on the cluster that has the traffic. */
class ManualSwitchTest {

    private static final String UNBLOCK_PRIMARY = "remove the write block of search from primary";

    private DecisionWorld world = new DecisionWorld(DecisionPolicy
            .defaults("r1",
                    List.of(new DecisionPolicy.Service(SERVICE, PRIMARY, STANDBY,
                            DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG)))))
            .withArmed(true)
            .with(POLICY.failover()));

    private void compare(long onPrimary, long onStandby) {
        var sides = List.of(side(PRIMARY, onPrimary), side(STANDBY, onStandby));
        world.apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, sides, null), world.now));
    }

    private static DataComparison.Side side(ClusterId cluster, long count) {
        var documents = new IndexData.Documents(count, DecisionWorld.T0);
        return new DataComparison.Side(cluster, List.of(new IndexData("orders", true, documents, documents, null)),
                List.of());
    }

    private OperatorCommand switchTo(ClusterId to, GateName... forced) {
        compare(5, 5);
        return world.switchTo("search", to.value(), forced);
    }

    private void clientsReach(ClusterId cluster) {
        world.later(5)
                .apply(new DecisionInput.TrafficChecked(new TrafficCheck(SERVICE, Duration.ZERO, cluster.value(),
                        cluster.value(), true, List.of(), List.of())));
    }

    private void moveToStandby() {
        switchTo(STANDBY);
        world.proceedTo(OperationStep.AWAITING_CLIENTS);
        clientsReach(STANDBY);
    }

    private void assertStaysUnblockedOnPrimary() {
        assertThat(world.moves.getLast().isStableOn(PRIMARY)).isTrue();
        assertThat(world.requested()).endsWith(UNBLOCK_PRIMARY);
        assertThat(Gates.beforeTheCall(world.requests.getLast(), world.state.storedOverrides().values(), world.now))
                .allMatch(GateAnswer::isYes);
        world.answer(Status.SUCCEEDED);
        assertThat(world.state.writeBlocks().values()).isEmpty();
        assertThat(world.state.operations().values()).isEmpty();
    }

    @Test
    void aPlannedSwitchBlocksWaitsAndMovesAndTheBlockStays() {
        moveToStandby();
        assertThat(world.later(600).requested()).containsExactly("block the writes of search on primary",
                "wait until standby has all writes of search", "move search from primary to standby");
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.DONE);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
    }

    @Test
    void theBlockIsRemovedBeforeTrafficReturns() {
        moveToStandby();
        switchTo(PRIMARY);
        assertThat(world.proceedTo(OperationStep.AWAITING_CLIENTS).requested()).endsWith(UNBLOCK_PRIMARY,
                "block the writes of search on standby", "wait until primary has all writes of search",
                "move search from standby to primary");
    }

    @Test
    void thePlanAsksToUnblockFirstOnlyIfTheBlockKeepsTheTargetBehind() {
        moveToStandby();
        world.hold("search");
        var command = switchTo(PRIMARY);
        assertThat(world.plan(command).warnings()).noneMatch(warning -> warning.contains("cannot catch up"));

        world.later(600);
        compare(1, 5_000);
        assertThat(world.plan(command).warnings()).anyMatch(warning -> warning.contains("cannot catch up"));
    }

    @Test
    void thePlanNamesTheIndicesWhoseWritersMustRetry() {
        var entries = DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG),
                DirectIndex.replicated("shop-*,-shop-a,-shop-tmp-*", DecisionPolicy.MAX_LAG),
                new DirectIndex("logs-*", null, DecisionPolicy.MAX_LAG, false, true));
        world = new DecisionWorld(
                DecisionPolicy.defaults("r1", List.of(new DecisionPolicy.Service(SERVICE, PRIMARY, STANDBY, entries)))
                        .withArmed(true));
        world.hold("search");

        assertThat(world.plan(switchTo(STANDBY)).warnings()).contains(
                "Writers to orders, shop-* (except shop-a, shop-tmp-*) get HTTP 403 until they reach standby, and must retry.",
                "The logs in logs-* are not blocked. The rewind carries their last lines over to standby.");
    }

    @Test
    void anAutomaticFailbackRemovesTheBlockFirst() {
        moveToStandby();
        world.cluster(STANDBY, ClusterState.FAILED).proceedTo(OperationStep.AWAITING_CLIENTS);
        assertThat(world.requested()).endsWith(UNBLOCK_PRIMARY, "move search from standby to primary");
    }

    @Test
    void trafficThatIsMovedBackByHandGetsItsClusterUnblocked() {
        moveToStandby();
        clientsReach(PRIMARY);
        assertStaysUnblockedOnPrimary();
    }

    @Test
    void aPersonRemovesTheBlockOfTheOldSide() {
        moveToStandby();
        see("a", writtenBy());
        world.unblock("search");
        assertThat(world.answer(Status.SUCCEEDED).requested()).endsWith(UNBLOCK_PRIMARY);
        assertThat(world.state.writeBlocks().values()).isEmpty();
    }

    private void see(String vantage, WriteAttempts attempts) {
        world.later(1);
        world.state.comparisons()
                .add(new DataComparison(SERVICE, Duration.ZERO, List.of(side(PRIMARY, 5), side(STANDBY, 5)), null,
                        List.of(), null, List.of(new WriteActivity(PRIMARY, false, null, attempts))), vantage,
                        world.now);
    }

    private static WriteAttempts writtenBy(String... clients) {
        return new WriteAttempts(List.of(clients), List.of(), false, null);
    }

    private GateAnswer tryToUnblock(GateName... forced) {
        world.unblock("search", forced);
        return world.verdicts().getLast().gates().getLast();
    }

    @Test
    void theBlockStaysWhileAnyAgentSeesWriteAttemptsUnlessAPersonForcesIt() {
        moveToStandby();
        see("a", writtenBy());
        see("b", writtenBy("10.0.0.7"));
        see("c", writtenBy());

        assertThat(tryToUnblock().detail()).contains("Writes came from 10.0.0.7");
        assertThat(world.requested()).doesNotContain(UNBLOCK_PRIMARY);

        tryToUnblock(GateName.WRITE_ATTEMPTS);
        assertThat(world.requested()).endsWith(UNBLOCK_PRIMARY);
    }

    @Test
    void aQuietReadingCountsOnlyIfItBeganAfterTheMove() {
        see("a", writtenBy());
        moveToStandby();
        assertThat(tryToUnblock().answer()).isEqualTo(GateAnswer.Answer.WAIT);

        see("a", writtenBy());
        assertThat(tryToUnblock().answer()).isEqualTo(GateAnswer.Answer.YES);
    }

    @Test
    void requestsForSingleDocumentsKeepTheBlockBecauseTheyMayBeWrites() {
        moveToStandby();
        see("a", new WriteAttempts(List.of(), List.of("10.0.0.8"), false, null));

        assertThat(tryToUnblock().detail()).contains("may have tried to write", "10.0.0.8");
        assertThat(world.requested()).doesNotContain(UNBLOCK_PRIMARY);
    }

    @Test
    void ifEvenkeelCannotTellTheBlockStaysUntilAPersonForcesIt() {
        moveToStandby();
        see("a", WriteAttempts.unknown("403"));
        assertThat(tryToUnblock().detail()).contains("cannot tell", "403", "Before you force this gate");

        see("a", writtenBy());
        world.later(600);
        assertThat(tryToUnblock().lacksData()).isTrue();
        assertThat(world.requested()).doesNotContain(UNBLOCK_PRIMARY);

        tryToUnblock(GateName.WRITE_ATTEMPTS);
        assertThat(world.requested()).endsWith(UNBLOCK_PRIMARY);
    }

    @Test
    void rejectionsWithoutAnIndexCountOnlyIfNoOtherServiceUsesTheCluster() {
        var rejections = new WriteAttempts(List.of(), List.of(), true, null);
        moveToStandby();
        see("a", rejections);
        assertThat(tryToUnblock().isYes()).isFalse();

        world = new DecisionWorld(DecisionPolicy
                .defaults("r1",
                        List.of(world.policy.services().getFirst(),
                                new DecisionPolicy.Service(new ServiceId("logs"), PRIMARY, STANDBY)))
                .withArmed(true)
                .with(POLICY.failover()));
        moveToStandby();
        see("a", rejections);
        assertThat(tryToUnblock().detail()).contains("cannot tell", "another service");
        assertThat(world.requested()).doesNotContain(UNBLOCK_PRIMARY);
    }

    @ParameterizedTest
    @CsvSource({"BLOCKING_WRITES, HOLD", "CATCHING_UP, HOLD", "CATCHING_UP, DISARM"})
    void anOverrideEndsTheSwitchButNotItsCleanup(OperationStep step, OperatorOverride.Kind kind) {
        switchTo(STANDBY);
        var overtaken = world.proceedTo(step).requests.getLast();
        world.set(kind, "*").outcome(overtaken, Status.SUCCEEDED);
        assertStaysUnblockedOnPrimary();
    }

    @ParameterizedTest
    @EnumSource(names = {"BLOCKING_WRITES", "CATCHING_UP", "MOVING_TRAFFIC"})
    void aStepThatFailsLeavesNoBlock(OperationStep step) {
        switchTo(STANDBY);
        world.proceedTo(step).answer(Status.FAILED);
        assertStaysUnblockedOnPrimary();
    }

    @Test
    void aStandbyThatDoesNotCatchUpInTimeGetsNoTraffic() {
        switchTo(STANDBY);
        world.proceedTo(OperationStep.CATCHING_UP).answer(Status.POSTPONED).later(119);
        assertThat(world.moves.getLast().isSwitching()).isTrue();
        world.later(1);
        assertStaysUnblockedOnPrimary();
    }

    @Test
    void aCallWithoutAnAnswerIsReadAgainWhileTheBlockStays() {
        switchTo(STANDBY);
        world.proceedTo(OperationStep.MOVING_TRAFFIC)
                .answer(Status.UNKNOWN_EFFECT)
                .hold("search")
                .later(1)
                .answer(Status.POSTPONED)
                .later(1)
                .answer(Status.ALREADY_DONE);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
        assertThat(world.requested()).doesNotContain(UNBLOCK_PRIMARY);
    }

    @Test
    void aCleanupThatFailsIsOverdueAndContinues() {
        switchTo(STANDBY);
        world.hold("search").answer(Status.FAILED).later(120);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.OVERDUE);
        assertStaysUnblockedOnPrimary();
    }

    @Test
    void aBlockThatWasRefusedNeedsNoCleanup() {
        switchTo(STANDBY);
        assertThat(world.answer(Status.REFUSED).later(600).requests).hasSize(1);
    }

    @Test
    void aPrimaryThatDiesDuringTheSwitchFailsOver() {
        switchTo(STANDBY);
        world.proceedTo(OperationStep.CATCHING_UP).cluster(PRIMARY, ClusterState.FAILED);
        assertThat(world.requested()).endsWith("move search from primary to standby");
        assertThat(world.requests.getLast().mandate()).isNull();
    }

    @Test
    void aDeadOldSideIsNeitherBlockedNorAwaited() {
        world.holdAndSilence("search").cluster(PRIMARY, ClusterState.FAILED);
        switchTo(STANDBY, GateName.HOLD);
        assertThat(world.requested()).containsExactly("move search from primary to standby");
        assertThat(world.decisions).anyMatch(decision -> decision.reason().contains("Writes may be lost"));
        assertThat(world.requests.getFirst().waives(GateName.EVIDENCE)).as("it must still be dead").isFalse();
    }

    @Test
    void aForcedHoldIsRecordedAndALaterHoldStillStopsTheSwitch() {
        world.hold("search");
        switchTo(STANDBY);
        assertThat(world.last().decidedBy()).contains(GateName.HOLD);

        switchTo(STANDBY, GateName.HOLD);
        assertThat(world.verdicts().getLast().gates())
                .anyMatch(gate -> gate.detail().startsWith("forced by alex (planned)"));
        assertThat(world.later(1).moves.getLast().isSwitching()).isTrue();

        world.hold("standby");
        assertStaysUnblockedOnPrimary();
    }

    @ParameterizedTest
    @EnumSource(names = {"CIRCUIT_BREAKER", "ARMED", "ACTIVE_CLUSTER"})
    void someGatesCannotBeForced(GateName gate) {
        assertThatIllegalArgumentException().isThrownBy(() -> switchTo(STANDBY, gate));
    }

    @Test
    void aSideThatIsBehindIsRefusedWithItsNumbers() {
        compare(5, 3);
        world.switchTo("search", "standby");
        assertThat(world.last().reason()).contains("catch-up", "3 of 5");
        assertThat(world.requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"search, primary, ACTIVE_CLUSTER", "search, other, SERVICE", "other, standby, SERVICE"})
    void aCommandWithAWrongTargetIsRefused(String service, String target, GateName gate) {
        world.switchTo(service, target);
        assertThat(world.last().decidedBy()).contains(gate);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void nothingIsRequestedInDryRun() {
        world = new DecisionWorld(false);
        switchTo(STANDBY);
        assertThat(world.last().decidedBy()).contains(GateName.ARMED);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void nobodyForcesAHoldOfEverything() {
        world.hold("*").hold("search");
        switchTo(STANDBY, GateName.HOLD);
        assertThat(world.last().decidedBy()).contains(GateName.HOLD);
        assertThat(world.requests).isEmpty();
        var mandate = new Mandate(Author.verified("alex"), world.now, List.of(GateName.HOLD));
        assertThat(world.state.storedOverrides().values())
                .filteredOn(override -> ((OperatorOverride.Hold) override).isForcedBy(mandate))
                .extracting(override -> override.subject().toString())
                .containsExactly("search");
    }

    @Test
    void aRefusedCommandThatArrivesAgainStartsNothing() {
        world.hold("search");
        var command = switchTo(STANDBY);
        assertThat(world.release("search").apply(new DecisionInput.OperatorCommandGiven(command)).requests).isEmpty();
    }

    @Test
    void writesDoNotStayBlockedWhileRoute53CannotBeRead() {
        switchTo(STANDBY);
        world.proceedTo(OperationStep.MOVING_TRAFFIC)
                .answer(Status.UNKNOWN_EFFECT)
                .later(60)
                .answer(Status.POSTPONED)
                .later(60);
        assertStaysUnblockedOnPrimary();
    }

    @Test
    void expiredAdminCredentialsDoNotKeepTrafficOnADeadCluster() {
        moveToStandby();
        world.cluster(STANDBY, ClusterState.FAILED).answer(Status.FAILED).answer(Status.SUCCEEDED);
        assertThat(world.requested()).endsWith(UNBLOCK_PRIMARY, "move search from standby to primary", UNBLOCK_PRIMARY);
    }

    @Test
    void aSwitchEndsWhenItsTargetLeavesTheConfiguration() {
        switchTo(STANDBY);
        world = world.withService(PRIMARY, new ClusterId("other")).later(1);
        assertStaysUnblockedOnPrimary();
    }
}
