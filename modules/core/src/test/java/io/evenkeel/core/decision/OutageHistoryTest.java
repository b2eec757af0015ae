package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.SearchQuality.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happened before an outage blocks its failover only if the other side may lack data. */
class OutageHistoryTest {

    private static final Service SEARCH = new Service(SERVICE, PRIMARY, STANDBY,
            DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG)));

    private final DecisionWorld world = new DecisionWorld(DecisionPolicy.defaults("r1", List.of(SEARCH))
            .withArmed(true)
            .with(new FailoverPolicy(Duration.ofSeconds(90), false, true, 40)));

    private Duration kafkaBehind = Duration.ZERO;

    /** One document is written each second. The cluster has those up to this time. */
    private Side side(ClusterId cluster, Instant upTo, boolean partial) {
        var due = world.now.minus(DecisionPolicy.MAX_LAG);
        return new Side(cluster, List
                .of(new IndexData("orders", true, documents(upTo), documents(upTo.isBefore(due) ? upTo : due), null)),
                List.of(), partial, null);
    }

    private Documents documents(Instant upTo) {
        return new Documents(upTo.getEpochSecond(), upTo.plus(kafkaBehind));
    }

    private Side current(ClusterId cluster) {
        return side(cluster, world.now, false);
    }

    private void compareFor(int minutes, Supplier<List<Side>> sides) {
        for (int round = 0; round < 2 * minutes; round++) {
            world.later(30)
                    .apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, sides.get(), null,
                            List.of(), world.now.plus(kafkaBehind), List.of()), world.now));
        }
    }

    @BeforeEach
    void bothAreComplete() {
        compareFor(1, () -> List.of(current(PRIMARY), current(STANDBY)));
    }

    private boolean failsOver(ClusterId from, ClusterState state) {
        int before = world.requests.size();
        return world.cluster(from, state).later(90).requests.size() > before;
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aClusterThatDiesInStepsFailsOverIfReplicationContinued(boolean someShardsAnswer, boolean replicates) {
        var lost = world.cluster(PRIMARY, ClusterState.DEGRADED).now;
        compareFor(5, () -> {
            var standby = side(STANDBY, replicates ? world.now : lost, false);
            return someShardsAnswer ? List.of(side(PRIMARY, world.now, true), standby) : List.of(standby);
        });

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isEqualTo(replicates);
    }

    @ParameterizedTest
    @CsvSource({"360, true", "360, false", "-360, true", "-360, false"})
    void aWrongClockOfKafkaNeitherHidesNorInventsALag(int secondsBehind, boolean replicates) {
        kafkaBehind = Duration.ofSeconds(secondsBehind);
        bothAreComplete();
        var lost = world.cluster(PRIMARY, ClusterState.DEGRADED).now;
        compareFor(5, () -> List.of(side(STANDBY, replicates ? world.now : lost, false)));

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isEqualTo(replicates);
    }

    @Test
    void aStandbyThatWasBehindDoesNotCatchUpBecauseThePrimaryLosesShards() {
        var stopped = world.now;
        compareFor(5, () -> List.of(current(PRIMARY), side(STANDBY, stopped, false)));
        compareFor(5, () -> List.of(side(PRIMARY, stopped, true), side(STANDBY, stopped, false)));

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isFalse();
    }

    @Test
    void theLossOfMoreShardsDoesNotHideALag() {
        var stopped = world.now;
        compareFor(5, () -> List.of(side(PRIMARY, world.now, true), side(STANDBY, stopped, false)));
        compareFor(1, () -> List.of(side(PRIMARY, stopped, true), side(STANDBY, stopped, false)));

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isFalse();
    }

    @Test
    void newDocumentsAloneDoNotVouchForAStandbyForEver() {
        compareFor(61, () -> List.of(current(STANDBY)));

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isFalse();
    }

    @Test
    void aClusterThatFirstLosesItsMastersFailsOver() {
        world.loseMaster(PRIMARY).later(1_200);

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isTrue();
    }

    @Test
    void aClusterThatReturnsBrieflyAndDiesAgainFailsOver() {
        world.later(20)
                .cluster(PRIMARY, ClusterState.FAILED)
                .later(80)
                .cluster(PRIMARY, ClusterState.DEGRADED)
                .later(9);

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isTrue();
    }

    private void failOverAndRepair(ClusterId from) {
        assertThat(failsOver(from, ClusterState.FAILED)).isTrue();
        world.answer(ActionOutcome.Status.SUCCEEDED).cluster(from, ClusterState.HEALTHY);
        bothAreComplete();
    }

    @Test
    void theCoolDownIsWaivedOnceToLeaveADeadCluster() {
        failOverAndRepair(PRIMARY);
        failOverAndRepair(STANDBY);

        assertThat(failsOver(PRIMARY, ClusterState.FAILED)).isFalse();
        assertThat(world.last().isDecidedBy(GateName.FAIL_OVER_COOL_DOWN)).isTrue();
        assertThat(world.later(1_800).requests).hasSize(3);
    }

    @Test
    void theCoolDownIsNotWaivedForOverload() {
        failOverAndRepair(PRIMARY);

        assertThat(failsOver(STANDBY, ClusterState.OVERLOADED)).isFalse();
        assertThat(world.last().isDecidedBy(GateName.FAIL_OVER_COOL_DOWN)).isTrue();
    }

    @Test
    void theCoolDownIsNotWaivedForAShare() {
        failOverAndRepair(PRIMARY);
        world.searches(STANDBY, new SearchQuality(Finding.FAILING, 80, 80, 0, 10, true, List.of()));
        compareFor(2, () -> List.of(current(PRIMARY), current(STANDBY)));

        assertThat(world.last().isDecidedBy(GateName.FAIL_OVER_COOL_DOWN)).isTrue();
    }
}
