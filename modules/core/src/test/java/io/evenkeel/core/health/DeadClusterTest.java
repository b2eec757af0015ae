package io.evenkeel.core.health;

import static io.evenkeel.core.health.HealthWorld.GREEN;
import static io.evenkeel.core.health.HealthWorld.VANTAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster of which every node is gone is FAILED within seconds, and the extra probes count for nothing else. */
class DeadClusterTest {

    private static final ClusterView GONE = view(Proof.GONE);

    private final HealthWorld world = new HealthWorld().clusterRounds(3, GREEN);

    private static ClusterView view(Proof proof) {
        return new ClusterView(5, 0, proof, HealthStatus.UNKNOWN, Master.UNKNOWN, "refused");
    }

    private void confirmed(int times, ClusterView view, List<Vantage> vantages) {
        for (int i = 0; i < times; i++) {
            world.now = world.now.plusSeconds(1);
            vantages.forEach(vantage -> confirmed(view, vantage, Duration.ofMillis(5)));
        }
    }

    private void confirmed(ClusterView view, Vantage vantage, Duration ageAtSend) {
        world.clusterProbed(vantage, ProbeResult.Purpose.CONFIRMATION, view, ageAtSend);
    }

    private ClusterState state() {
        return world.state.clusterLevel().state();
    }

    @Test
    void aMajorityThatIsRefusedByAllNodesFindsItWithinSeconds() {
        var died = world.now.plusSeconds(1);
        confirmed(3, GONE, VANTAGES.subList(0, 2));
        assertThat(state()).isEqualTo(ClusterState.FAILED);
        assertThat(world.clusters.getLast().firstFailureAt()).isBetween(died.minusMillis(5), died);
        assertThat(world.clusters.getLast().votes()).extracting(Vote::state).contains(Vote.State.CONFIRMED_DOWN);
    }

    @Test
    void itStaysFailedUntilScheduledProbesSucceed() {
        confirmed(3, GONE, VANTAGES);
        confirmed(20, view(Proof.SILENT), VANTAGES);
        assertThat(state()).isEqualTo(ClusterState.FAILED);
        world.clusterRounds(2, GREEN);
        assertThat(state()).isNotEqualTo(ClusterState.FAILED);
    }

    @Test
    void failuresThatArriveInOneBatchNeedANewerOne() {
        world.now = world.now.plusSeconds(20);
        IntStream.range(0, 6).forEach(_ -> VANTAGES.forEach(vantage -> world.clusterProbed(vantage, GONE)));
        assertThat(state()).isEqualTo(ClusterState.HEALTHY);

        confirmed(2, GONE, VANTAGES);

        assertThat(state()).isEqualTo(ClusterState.FAILED);
    }

    /** As when a zone is lost with a broker: the last vote from there is UP, and the other agents had to wait. */
    @Test
    void aFailureThatItsAgentHasHeldBackEndsNoOutage() {
        confirmed(3, GONE, VANTAGES.subList(0, 2));
        var failed = world.clusters.getLast();

        confirmed(GONE, VANTAGES.getFirst(), Duration.ofSeconds(2));

        assertThat(state()).isEqualTo(ClusterState.FAILED);
        assertThat(world.clusters).last().isEqualTo(failed);
    }

    @Test
    void timeoutsAreAFailureOnlyWhenNoSlowSearchCanCompleteAnyMore() {
        var began = world.now.plusSeconds(30);
        world.clusterRounds(3, view(Proof.SILENT).with(SearchProgress.WAITING));
        assertThat(state()).isEqualTo(ClusterState.OVERLOADED);
        assertThat(world.clusters.getLast().cause()).isEqualTo(ClusterCause.UNANSWERED);

        world.clusterRounds(1, view(Proof.SILENT));
        assertThat(state()).isEqualTo(ClusterState.FAILED);
        assertThat(world.clusters.getLast().firstFailureAt()).as("the wait does not delay the failover")
                .isBetween(began.minusMillis(5), began);

        world.clusterRounds(3, view(Proof.SILENT).with(SearchProgress.WAITING));
        assertThat(state()).as("after a restart of the agents").isEqualTo(ClusterState.FAILED);
    }

    @Test
    void oneVantageIsNotEnough() {
        confirmed(60, GONE, VANTAGES.subList(0, 1));
        assertThat(state()).isEqualTo(ClusterState.HEALTHY);
    }

    @ParameterizedTest
    @EnumSource(value = Proof.class, mode = EnumSource.Mode.EXCLUDE, names = "GONE")
    void anyOtherResultStillNeedsScheduledProbes(Proof proof) {
        var before = counts();
        for (int i = 0; i < 20; i++) {
            confirmed(2, GONE, VANTAGES);
            confirmed(1, view(proof), VANTAGES);
        }
        assertThat(counts()).isEqualTo(before);
        assertThat(world.clusters).extracting(ClusterTransition::to)
                .containsOnlyOnce(ClusterState.HEALTHY)
                .last()
                .isEqualTo(ClusterState.HEALTHY);
    }

    @Test
    void oneScheduledFailureAndExtraProbesAreNoOutage() {
        world.clusterRounds(2, view(Proof.SILENT));
        confirmed(60, view(Proof.SILENT), VANTAGES);
        assertThat(state()).isEqualTo(ClusterState.HEALTHY);
        world.clusterRounds(1, view(Proof.SILENT));
        assertThat(state()).isEqualTo(ClusterState.FAILED);
    }

    private List<ClusterCounts> counts() {
        return world.state.clusterLevel().tallies().values().stream().map(ClusterTally::counts).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 120})
    void oldFailuresThatDrainQuicklyBeforeASuccessAreNoOutage(int millisApart) {
        world.now = world.now.plusSeconds(20);
        for (int i = 0; i < 6; i++) {
            world.now = world.now.plusMillis(millisApart);
            VANTAGES.forEach(vantage -> world.clusterProbed(vantage, view(Proof.GONE)));
        }
        VANTAGES.forEach(vantage -> world.clusterProbed(vantage, GREEN));
        assertThat(world.clusters).extracting(ClusterTransition::to).doesNotContain(ClusterState.FAILED);
    }

    @Test
    void oneLostSlowSearchDoesNotFailAClusterThatHasJustCompletedOne() {
        for (int i = 0; i < 5; i++) {
            world.clusterRounds(1, view(Proof.SILENT).with(SearchProgress.COMPLETING));
            world.clusterRounds(1, view(Proof.SILENT).with(SearchProgress.WAITING));
            world.clusterRounds(1, view(Proof.SILENT));
        }
        assertThat(world.clusters).extracting(ClusterTransition::to).doesNotContain(ClusterState.FAILED);
    }

    @Test
    void aHangingClusterIsNotKeptAliveByTheRestartOfOneAgent() {
        for (int i = 0; i < 4; i++) {
            world.now = world.now.plusSeconds(30);
            world.clusterProbed(VANTAGES.get(0), view(Proof.SILENT).with(SearchProgress.WAITING));
            VANTAGES.subList(1, 3).forEach(vantage -> world.clusterProbed(vantage, view(Proof.SILENT)));
        }
        assertThat(world.state.clusterLevel().state()).isEqualTo(ClusterState.FAILED);
    }
}
