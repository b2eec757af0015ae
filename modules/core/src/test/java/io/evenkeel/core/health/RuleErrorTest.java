package io.evenkeel.core.health;

import static io.evenkeel.core.health.HealthWorld.GREEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import java.time.DateTimeException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state after a rule has thrown. */
class RuleErrorTest {

    private final HealthWorld world = new HealthWorld();

    @BeforeEach
    void allIsWell() {
        world.expect(HealthWorld.data("d1")).clusterRounds(3, GREEN).rounds(2, "d1", true);
        assertThat(world.stateOf("d1")).isEqualTo(NodeState.UP);
        assertThat(world.clusters.getLast().to()).isEqualTo(ClusterState.HEALTHY);
    }

    /** A duration that overflows. The rules use it after they have judged the nodes. */
    private HealthPolicy broken() {
        var good = world.policy;
        return new HealthPolicy("r2", good.node(), new ClusterPolicy(3, 2, Duration.ofSeconds(Long.MAX_VALUE)));
    }

    private static ClusterHealth saved(ClusterHealth cluster) {
        var saved = new SavedState();
        saved.save(cluster);
        return saved.restored();
    }

    private ClusterHealth.Step threw() {
        return world.state.ruleThrew("boom", world.policy, EvaluationTime.of(world.now));
    }

    @Test
    void aStepThatThrowsHasChangedNothing() {
        var node = world.state.node("d1").orElseThrow();
        var clusterLevel = world.state.clusterLevel();
        world.now = world.now.plusSeconds(200);
        assertThatThrownBy(() -> world.state.apply(broken(), new HealthInput.Ticked(), EvaluationTime.of(world.now)))
                .isInstanceOfAny(DateTimeException.class, ArithmeticException.class);
        assertThat(world.state.node("d1")).contains(node);
        assertThat(world.state.clusterLevel()).isEqualTo(clusterLevel);
        world.tick(Duration.ZERO);
        assertThat(world.nodes.getLast().to()).as("the next step that does not throw").isEqualTo(NodeState.UNKNOWN);
        assertThat(world.nodes.getLast().previousVersion()).isEqualTo(node.version());
    }

    @Test
    void aNodeThatIsExpectedInAStepThatThrowsIsNot() {
        assertThatThrownBy(() -> world.state.apply(broken(), new HealthInput.NodeExpected(HealthWorld.data("d2")),
                EvaluationTime.of(world.now))).isInstanceOf(RuntimeException.class);
        assertThat(world.state.node("d2")).isEmpty();
    }

    @Test
    void aNodeThatIsForgottenInAStepThatThrowsIsStillThere() {
        assertThatThrownBy(() -> world.state.apply(broken(),
                new HealthInput.NodeForgotten(HealthWorld.data("d1").node()), EvaluationTime.of(world.now)))
                .isInstanceOf(RuntimeException.class);
        assertThat(world.state.node("d1")).isPresent();
    }

    @Test
    void itsClusterIsUnknownAndSaysWhy() {
        var known = world.clusters.getLast();
        var step = threw();
        assertThat(saved(world.state).clusterLevel().trustedFrom()).isEqualTo(step.nextCheck());
        assertThat(step.nextCheck()).isEqualTo(world.now.plus(ClusterHealth.TRUSTED_AFTER));
        assertThat(step.outputs()).singleElement().isInstanceOfSatisfying(HealthOutput.ClusterChanged.class, moved -> {
            assertThat(moved.transition().from()).isEqualTo(ClusterState.HEALTHY);
            assertThat(moved.transition().to()).isEqualTo(ClusterState.UNKNOWN);
            assertThat(moved.transition().ruleError()).isEqualTo("boom");
            assertThat(moved.transition().previousVersion()).isEqualTo(known.version());
        });
    }

    @Test
    void aRuleThatKeepsThrowingCausesOneTransition() {
        threw();
        for (int i = 0; i < 10; i++) {
            world.clusterRounds(1, GREEN);
            assertThat(threw().outputs()).isEmpty();
        }
        assertThat(world.state.clusterLevel().state()).isEqualTo(ClusterState.UNKNOWN);
    }

    @Test
    void itIsJudgedAgainOnceNoRuleThrows() {
        threw();
        world.clusterRounds(2, GREEN).tick(Duration.ofSeconds(4));
        assertThat(world.state.clusterLevel().state()).isEqualTo(ClusterState.UNKNOWN);
        world.tick(Duration.ofSeconds(1));
        assertThat(world.clusters.getLast().to()).isEqualTo(ClusterState.HEALTHY);
        assertThat(world.clusters.getLast().ruleError()).isNull();
    }

    @Test
    void itIsStillUnknownAfterATakeOver() {
        threw();
        var next = saved(world.state);
        world.now = world.now.plusSeconds(30);
        for (var vantage : HealthWorld.VANTAGES) {
            var step = next.apply(world.policy,
                    new HealthInput.Probed(HealthWorld.result(vantage, "d1", "i-1", true, 100)),
                    new EvaluationTime(world.now, null));
            assertThat(step.outputs()).noneMatch(HealthOutput.ClusterChanged.class::isInstance);
        }
        assertThat(next.clusterLevel().state()).isEqualTo(ClusterState.UNKNOWN);
    }
}
