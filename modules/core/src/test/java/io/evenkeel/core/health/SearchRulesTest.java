package io.evenkeel.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.SearchQuality.Finding;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.probe.SearchSample;
import io.evenkeel.core.probe.SearchSample.Result;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster behind an endpoint, probed every 4 s with four searches. */
class SearchRulesTest {

    private static final String ENDPOINT = "http://balancer:9200";
    private static final SearchSample FAST = new SearchSample(ENDPOINT, Result.SERVED, Duration.ofMillis(10));
    private static final SearchSample SLOW = new SearchSample(ENDPOINT, Result.SERVED, Duration.ofMillis(2_500));
    private static final SearchSample ERROR = new SearchSample(ENDPOINT, Result.FAILED, Duration.ofMillis(10));
    private static final SearchSample RESET = new SearchSample(ENDPOINT, Result.UNANSWERED, Duration.ZERO);

    private final HealthWorld world = new HealthWorld().expect(HealthWorld.data("d1")).rounds(2, "d1", true);

    @BeforeEach
    void start() {
        pass(80, FAST);
        world.clusters.clear();
    }

    /** Every vantage gets three fast searches and this one. */
    private void pass(int seconds, SearchSample fourth) {
        pass(seconds, _ -> List.of(FAST, FAST, FAST, fourth));
    }

    private void pass(int seconds, Function<Vantage, List<SearchSample>> searches) {
        for (int second = 0; second < seconds; second += 4) {
            world.tick(Duration.ofSeconds(4));
            HealthWorld.VANTAGES.forEach(vantage -> world.clusterProbed(vantage,
                    new ClusterView(3, 3, Proof.SERVED, HealthStatus.GREEN, Master.SEEN,
                            new ClusterView.Members.Unknown(), AuthProblem.NONE, "",
                            new ClusterView.Endpoint(ENDPOINT, Proof.SERVED), searches.apply(vantage),
                            SearchProgress.UNKNOWN)));
        }
    }

    private SearchQuality published() {
        return world.state.clusterLevel().status().map(ClusterStatus::searches).orElseThrow();
    }

    @Test
    void slowSearchesAreFoundWithTheirLatency() {
        pass(80, _ -> List.of(SLOW, SLOW));

        assertThat(world.clusters).singleElement().returns(ClusterState.DEGRADED, ClusterTransition::to);
        assertThat(published()).isEqualTo(new SearchQuality(Finding.SLOW, 0, 0, 100, 2_500, false, List.of()));
    }

    @Test
    void oneSlowSearchChangesOnlyTheNumbers() {
        pass(4, SLOW);
        pass(12, FAST);

        assertThat(published().describe()).isEqualTo("0 % failed, 1 % slow, mean 41 ms");
        assertThat(world.clusters).isEmpty();
    }

    @Test
    void aSingleBurstOfErrorsIsNoFinding() {
        pass(40, _ -> List.of(FAST, ERROR));
        pass(200, FAST);

        assertThat(world.clusters).isEmpty();
    }

    @Test
    void burstsThatRepeatAreOneFinding() {
        for (int burst = 0; burst < 6; burst++) {
            pass(16, _ -> List.of(FAST, ERROR, ERROR, ERROR));
            pass(44, FAST);
        }

        assertThat(world.clusters).extracting(ClusterTransition::to).containsOnly(ClusterState.DEGRADED);
    }

    @Test
    void aRollingRestartIsNoFindingAlthoughTheLoadBalancerNoticesEachNodeLate() {
        for (String node : List.of("d2", "d3", "d4", "d5")) {
            kill(node);
            pass(48, RESET);
            pass(12, FAST);
        }

        assertThat(world.clusters).isEmpty();
    }

    @Test
    void aLoadBalancerThatKeepsADeadNodeIsFound() {
        kill("d2");
        pass(144, RESET);

        assertThat(published().finding()).isEqualTo(Finding.FAILING);
    }

    private void kill(String node) {
        world.expect(HealthWorld.data(node));
        for (boolean healthy : List.of(true, true, false, false, false)) {
            HealthWorld.VANTAGES.forEach(vantage -> world.probed(vantage, node, healthy));
        }
    }

    @Test
    void oneVantageCanNeitherInventNorHideFailures() {
        var liar = HealthWorld.VANTAGES.getFirst();
        pass(200, vantage -> List.of(vantage.equals(liar) ? ERROR : FAST));
        assertThat(world.clusters).isEmpty();

        pass(200, vantage -> List.of(FAST, vantage.equals(liar) ? FAST : ERROR));
        assertThat(published().failedPercent()).isEqualTo(50);
        assertThat(Ballot.downVoters(world.clusters.getLast().votes())).containsExactly("vb", "vc");
    }

    @Test
    void aBadNodeIsNamedAlthoughTheEndpointWorks() {
        pass(16, new SearchSample(HealthWorld.data("d1").watchedUrl(), Result.FAILED, Duration.ZERO));

        assertThat(published()).isEqualTo(new SearchQuality(Finding.BAD_NODES, 0, 0, 0, 10, false, List.of("d1")));
    }

    @Test
    void theEndOfFailuresIsReportedBeforeTheirShareHasFallen() {
        pass(80, ERROR);
        pass(32, FAST);
        assertThat(world.clusters.getLast().searches()).returns(Finding.FAILING, SearchQuality::finding)
                .returns(false, SearchQuality::stillFailing);

        pass(40, FAST);
        assertThat(world.clusters.getLast().to()).isEqualTo(ClusterState.HEALTHY);
    }
}
