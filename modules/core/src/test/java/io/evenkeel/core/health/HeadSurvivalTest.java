package io.evenkeel.core.health;

import static io.evenkeel.core.health.HealthWorld.CLUSTER;
import static io.evenkeel.core.health.HealthWorld.DEAD;
import static io.evenkeel.core.health.HealthWorld.GREEN;
import static io.evenkeel.core.health.HealthWorld.T0;
import static io.evenkeel.core.health.HealthWorld.VANTAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The saved state of a cluster is enough to continue after a crash. */
class HeadSurvivalTest {

    private final HealthPolicy policy = ClusterHealthTest.provedAfter(Duration.ofSeconds(60)).policy;
    private final SavedState saved = new SavedState();
    private ClusterHealth health = new ClusterHealth(CLUSTER);
    private final List<ClusterState> moved = new ArrayList<>();
    private Instant now = T0;
    private long counter;

    @Test
    void aClusterThatIsLostAndRestoredAfterEveryStepIsJudgedAsOneThatWasNot() {
        apply(new HealthInput.ClusterExpected(CLUSTER, VANTAGES));
        for (var view : List.of(GREEN, GREEN, DEAD, DEAD, DEAD, GREEN, GREEN, GREEN)) {
            now = now.plusSeconds(30);
            counter++;
            VANTAGES.forEach(vantage -> apply(new HealthInput.Probed(probed(vantage, view))));
        }
        assertThat(moved).containsExactly(ClusterState.HEALTHY, ClusterState.FAILED, ClusterState.DEGRADED,
                ClusterState.HEALTHY);
    }

    private ProbeResult.ClusterProbed probed(Vantage vantage, ClusterView view) {
        return new ProbeResult.ClusterProbed(CLUSTER,
                new ProbeSource(vantage.name(), vantage.zone(), "agent", "boot-1", counter), view,
                new ProbeResult.Timing(Duration.ofMillis(3), Duration.ofMillis(5), Duration.ofSeconds(30)));
    }

    private void apply(HealthInput input) {
        var step = health.apply(policy, input, EvaluationTime.of(now));
        for (var output : step.outputs()) {
            if (output instanceof HealthOutput.ClusterChanged(var transition)) {
                moved.add(transition.to());
            }
        }
        saved.save(health);
        health = saved.restored();
    }
}
