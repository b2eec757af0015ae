package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import org.junit.jupiter.api.Test;

/** Inputs that arrive again, as after a reset of a consumer's position. */
class RepeatedInputTest {

    private final DecisionWorld world = new DecisionWorld(true);

    @Test
    void anOlderTransitionOfANodeDoesNotUndoANewerOne() {
        var down = new DecisionInput.NodeChanged(
                DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, world.now, 1_000));
        world.apply(down)
                .apply(new DecisionInput.NodeChanged(
                        DecisionWorld.transition("d1", NodeState.DOWN, NodeState.UP, world.now, 1_001)));
        world.apply(down).later(600);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void anOlderTransitionOfAClusterDoesNotUndoANewerOne() {
        var failed = new DecisionInput.ClusterChanged(
                DecisionWorld.transition(PRIMARY, ClusterState.HEALTHY, ClusterState.FAILED, world.now, 1_000));
        world.hold("primary")
                .apply(failed)
                .apply(new DecisionInput.ClusterChanged(DecisionWorld.transition(PRIMARY, ClusterState.FAILED,
                        ClusterState.HEALTHY, world.now, 1_001)));
        world.apply(failed).apply(new DecisionInput.OverrideReleased("hold/primary")).later(600);
        assertThat(world.requests).isEmpty();
    }
}
