package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.core.facts.WriteAttempts.Attribution;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.testing.SampleReadings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** When the fence of the old cluster stands, lifts and is restored. */
class FenceTest {

    private static final Service SEARCH = new Service(SERVICE, PRIMARY, STANDBY,
            DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG)));
    private static final String UNBLOCK = "remove the write block of search from primary";
    private static final WriteAttempts QUIET = new WriteAttempts(List.of(), List.of(), false, null);
    private static final WriteAttempts SOME_BULK = new WriteAttempts(List.of("10.0.0.7"), List.of(), false, null);
    private static final WriteAttempts OWN = SOME_BULK.with(Attribution.NAMED);

    private DecisionWorld world = armed(SEARCH);
    private String blockSeen = "orders has a write block";

    private static DecisionWorld armed(Service... services) {
        return new DecisionWorld(DecisionPolicy.defaults("r1", List.of(services)).withArmed(true));
    }

    private ServiceStatus status() {
        return world.state.services().get(SERVICE.value()).status();
    }

    private static DataComparison.Side side(ClusterId cluster) {
        var documents = new IndexData.Documents(5, null);
        return new DataComparison.Side(cluster, List.of(new IndexData("orders", true, documents, documents, null)),
                List.of());
    }

    private void see(WriteAttempts attempts) {
        world.apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO,
                List.of(side(PRIMARY), side(STANDBY)), null, List.of(new IndexCheck(PRIMARY, null, blockSeen)), null,
                List.of(new WriteActivity(PRIMARY, false, null, attempts))), world.now));
    }

    private void report(ClusterId cluster, State state, Flaw... flaws) {
        var problem = new ReplicationReading.Problem(state, flaws.length == 0 ? null : "orders", "its problem");
        world.later(1)
                .apply(new DecisionInput.ReplicationRead(new ReplicationReading(SERVICE, cluster, List.of(problem), 0,
                        SampleReadings.behind(Duration.ZERO, world.now, flaws), world.now)));
    }

    private void failOver() {
        report(STANDBY, State.COPYING);
        see(QUIET);
        world.cluster(PRIMARY, ClusterState.FAILED).later(100);
        assertThat(world.requested()).containsExactly("move search from primary to standby");
        world.answer(Status.SUCCEEDED);
    }

    private void failOverAndReturn() {
        failOver();
        world.cluster(PRIMARY, ClusterState.HEALTHY);
    }

    /** Lets the agents see this every 30 s, and returns after how many seconds the fence lifts. -1 if it stays. */
    private int secondsUntilLift(WriteAttempts attempts) {
        int before = world.requests.size();
        for (int seconds = 30; seconds <= 3600; seconds += 30) {
            world.later(30);
            see(attempts);
            if (world.requests.size() > before) {
                assertThat(world.requested()).endsWith(UNBLOCK);
                return seconds;
            }
        }
        return -1;
    }

    private void lift() {
        assertThat(secondsUntilLift(QUIET)).isPositive();
        world.answer(Status.SUCCEEDED);
    }

    @Test
    void aFailoverWaitsForNoFenceAndKeepsItWhileTheOldClusterIsDown() {
        failOver();
        world.later(7200);

        assertThat(status().writeBlock()).isEqualTo(BlockState.FENCE);
        assertThat(world.requests).hasSize(1);
        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.BLOCK);
        assertThat(BlockDuty.of(SEARCH, status(), STANDBY)).isEqualTo(BlockDuty.CLEAR);
    }

    @Test
    void itLiftsOnceACheckHasCoveredAWholeQuietPeriodAndOnlyThenPermitsTheRewind() {
        failOverAndReturn();

        assertThat(secondsUntilLift(QUIET)).isEqualTo(60);
        assertThat(status().rewind().mode()).isEqualTo(RewindPermit.Mode.STOPPED);
        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.WATCH);

        world.answer(Status.SUCCEEDED);
        assertThat(status().rewind().mode()).isEqualTo(RewindPermit.Mode.AUTOMATIC);
        assertThat(status().writeBlock()).isEqualTo(BlockState.NONE);
    }

    @ParameterizedTest
    @CsvSource({"NAMED, false, -1", "NAMED, true, -1", "INFERRED, false, -1", "INFERRED, true, 300", ", false, 300"})
    void onlyAttemptsThatConcernTheServiceKeepItForMoreThanFiveMinutes(Attribution attribution, boolean isShared,
            int seconds) {
        world = isShared ? armed(SEARCH, new Service(new ServiceId("blog"), STANDBY, PRIMARY)) : world;
        failOverAndReturn();

        assertThat(secondsUntilLift(SOME_BULK.with(attribution))).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"0, -1", "1, 300"})
    void rejectionsMayBeThoseOfTheQueueOnlyWhileItHasABacklog(int backlog, int seconds) {
        world = armed(SEARCH.with(List.of(new WriteQueue("products", DecisionPolicy.MAX_LAG))));
        route53Selects(STANDBY);
        world.apply(new DecisionInput.QueueRead(new QueueReading(SERVICE, PRIMARY, "products", Duration.ZERO,
                new QueueReading.Backlog(backlog, backlog == 0 ? null : world.now, 0), false, null, null)));

        assertThat(secondsUntilLift(SOME_BULK.with(Attribution.INFERRED))).isEqualTo(seconds);
    }

    @Test
    void itLiftsIfTheAgentsCannotTell() {
        failOverAndReturn();

        assertThat(secondsUntilLift(WriteAttempts.unknown("no statistics"))).isEqualTo(300);
    }

    @Test
    void aWriteInTheQuietPeriodRestoresItForFiveMinutesAfterTheLastAttempt() {
        failOverAndReturn();
        lift();
        String firstLift = world.requests.getLast().id();

        report(PRIMARY, State.WRITTEN);
        assertThat(status().writeBlock()).isEqualTo(BlockState.RESTORED_FENCE);
        report(PRIMARY, State.REWINDING);
        world.later(120);
        see(OWN);

        assertThat(secondsUntilLift(QUIET)).isEqualTo(300);
        assertThat(world.requests.getLast().id()).isNotEqualTo(firstLift);
    }

    @Test
    void eachNewForeignWriteRestoresItButAnOldOneLetsAnOperatorRewind() {
        var flaw = new Flaw(Cause.FOREIGN_WRITES, "orders");
        failOverAndReturn();
        lift();
        report(PRIMARY, State.COPYING);

        report(PRIMARY, State.WRITTEN, flaw.withForeignWrites(1));
        assertThat(status().writeBlock()).isEqualTo(BlockState.RESTORED_FENCE);

        lift();
        report(PRIMARY, State.WRITTEN, flaw.withForeignWrites(1));
        assertThat(status().writeBlock()).isEqualTo(BlockState.NONE);

        report(PRIMARY, State.WRITTEN, flaw.withForeignWrites(2));
        assertThat(status().writeBlock()).isEqualTo(BlockState.RESTORED_FENCE);
    }

    @Test
    void aForcedRemovalEndsItUntilTheNextMove() {
        failOverAndReturn();
        world.unblock("search", GateName.WRITE_ATTEMPTS);
        world.answer(Status.SUCCEEDED);

        report(PRIMARY, State.WRITTEN);

        assertThat(status().writeBlock()).isEqualTo(BlockState.NONE);
    }

    @Test
    void aClusterThatDiesAgainBeforeTheLiftStaysFenced() {
        failOverAndReturn();
        secondsUntilLift(QUIET);

        world.cluster(PRIMARY, ClusterState.FAILED).later(600);

        assertThat(status().writeBlock()).isEqualTo(BlockState.FENCE);
        assertThat(world.state.operations(Operation.Cleanup.class)).isEmpty();
    }

    @Test
    void aHoldForbidsSettingItAndKeepsItFromLifting() {
        failOverAndReturn();
        world.hold("primary").later(900);
        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.WATCH);
        assertThat(world.requests).hasSize(1);

        world.release("primary");
        assertThat(status().writeBlock()).isEqualTo(BlockState.FENCE);
    }

    @Test
    void aHoldSaysThatItPreventsTheFence() {
        var hold = world.hold("primary").state.overrides().stream().findFirst().orElseThrow();

        assertThat(OverrideScope.of(hold, List.of(PRIMARY, STANDBY), List.of(SEARCH)).stopped())
                .contains("a cluster that search has left gets no fence");
    }

    @Test
    void aMoveInDryRunGetsNone() {
        world = new DecisionWorld(DecisionPolicy.defaults("r1", List.of(SEARCH)));

        route53Selects(STANDBY);

        assertThat(status().active()).isEqualTo(STANDBY);
        assertThat(status().writeBlock()).isEqualTo(BlockState.NONE);
    }

    private void route53Selects(ClusterId cluster) {
        world.later(1)
                .apply(new DecisionInput.TrafficChecked(new TrafficCheck(SERVICE, Duration.ZERO, cluster.value(),
                        cluster.value(), true, List.of(), List.of())));
    }

    @Test
    void aBlockFromBeforeALossOfTheStateStaysOnlyWhileItsClusterIsPassive() {
        failOverAndReturn();
        world.state = new DecisionState(_ -> 0);

        route53Selects(STANDBY);

        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.WATCH);
        assertThat(BlockDuty.of(SEARCH, status(), STANDBY)).isEqualTo(BlockDuty.CLEAR);
    }

    @Test
    void aMoveBackByHandRemovesItAndFencesTheOtherCluster() {
        failOverAndReturn();

        route53Selects(PRIMARY);

        assertThat(world.requested()).endsWith(UNBLOCK);
        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.CLEAR);
        assertThat(BlockDuty.of(SEARCH, status(), STANDBY)).isEqualTo(BlockDuty.BLOCK);
    }

    @Test
    void aForcedSwitchBackRemovesItBeforeTheTrafficMoves() {
        failOverAndReturn();
        world.cluster(STANDBY, ClusterState.FAILED).switchTo("search", "primary", GateName.CATCH_UP, GateName.STANDBY);

        assertThat(world.requested()).endsWith(UNBLOCK);
        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.LEAVE);
        world.answer(Status.SUCCEEDED);
        assertThat(world.requested()).endsWith("move search from standby to primary");
    }

    @Test
    void withoutAdminCredentialsAFenceThatWasNeverSetPreventsNoRewind() {
        blockSeen = null;
        failOverAndReturn();
        secondsUntilLift(QUIET);

        world.answer(Status.FAILED);

        assertThat(status().rewind().mode()).isEqualTo(RewindPermit.Mode.AUTOMATIC);
    }

    @Test
    void withoutAdminCredentialsAFenceThatWasNeverSetLeavesNoCleanupAfterAMoveBackByHand() {
        blockSeen = null;
        failOverAndReturn();
        route53Selects(PRIMARY);

        world.answer(Status.FAILED);

        assertThat(world.state.operations(Operation.Cleanup.class)).isEmpty();
    }

    @Test
    void aFenceIsNotForgottenIfNoAgentHasLookedForIt() {
        blockSeen = null;
        failOverAndReturn();
        world.later(180);
        route53Selects(PRIMARY);

        world.answer(Status.FAILED);

        assertThat(world.state.operations(Operation.Cleanup.class)).hasSize(1);
    }

    @Test
    void aFenceThatTheAgentsSeeOnTheActiveClusterIsNotForgotten() {
        failOverAndReturn();
        route53Selects(PRIMARY);

        world.answer(Status.FAILED);

        assertThat(world.state.operations(Operation.Cleanup.class)).hasSize(1);
    }

    @Test
    void aForcedRemovalThatEndsAfterAMoveBackLeavesTheFenceOfTheOtherCluster() {
        failOverAndReturn();
        world.unblock("search", GateName.WRITE_ATTEMPTS);
        route53Selects(PRIMARY);

        world.answer(Status.SUCCEEDED);

        assertThat(status().writeBlock()).isEqualTo(BlockState.FENCE);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNKNOWN", "OVERLOADED"})
    void aClusterThatDoesNotRespondToTheLiftStaysFencedAndPagesNobody(ClusterState state) {
        failOver();
        world.cluster(PRIMARY, state).later(300);
        assertThat(world.requested()).endsWith(UNBLOCK);

        world.answer(Status.POSTPONED).later(1).later(290);

        assertThat(BlockDuty.of(SEARCH, status(), PRIMARY)).isEqualTo(BlockDuty.BLOCK);
        assertThat(world.state.operations(Operation.Cleanup.class)).isEmpty();
        world.later(30).answer(Status.SUCCEEDED);
        assertThat(status().writeBlock()).as("a later lift").isEqualTo(BlockState.NONE);
    }

    @Test
    void aFenceThatTheAgentsSeeIsNotForgottenWhenItsRemovalFails() {
        failOverAndReturn();
        secondsUntilLift(QUIET);

        world.answer(Status.FAILED);

        assertThat(world.state.isFenced(SERVICE, PRIMARY)).isTrue();
    }

    @Test
    void itSparesExternalIndicesUnlikeTheBlockOfASwitch() {
        var mixed = new Service(SERVICE, PRIMARY, STANDBY,
                DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG),
                        new DirectIndex("logs", "@timestamp", DecisionPolicy.MAX_LAG)));

        assertThat(BlockDuty.indices(mixed, status().withWriteBlock(BlockState.FENCE))).extracting(DirectIndex::name)
                .containsExactly("orders");
        assertThat(BlockDuty.indices(mixed, status().withWriteBlock(BlockState.SWITCH))).extracting(DirectIndex::name)
                .containsExactly("orders", "logs");
    }
}
