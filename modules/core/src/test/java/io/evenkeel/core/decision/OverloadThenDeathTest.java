package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.probe.FailureReason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The simulator found (seed 16): a node that was overloaded for long was replaced 13 s after it died. */
class OverloadThenDeathTest {

    private static final Cause OVERLOADED = new Cause(List.of(FailureReason.OVERLOADED), false, Consequence.ALERT);
    private static final Cause DEAD = new Cause(List.of(FailureReason.CONNECT_REFUSED), true, Consequence.REPLACE);

    private final DecisionWorld world = new DecisionWorld(true);
    private final Instant firstFailure = world.now;
    private long version = 1_000;

    private void moved(NodeState from, NodeState to, Cause cause) {
        var real = DecisionWorld.transition("d1", from, to, world.now, ++version);
        world.apply(new DecisionInput.NodeChanged(
                new NodeTransition(real.target(), from, to, real.at(), real.version(), real.previousVersion(),
                        firstFailure, cause, real.reason(), real.votes(), real.evidence(), real.policyRevision())));
    }

    private void diesAndIsReplacedReplaceAfterThat() {
        moved(NodeState.UNREACHABLE, NodeState.UNREACHABLE, DEAD);
        world.later(13);
        moved(NodeState.UNREACHABLE, NodeState.DOWN, DEAD);
        world.later(59);
        assertThat(world.requests).isEmpty();
        world.later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void replaceAfterRestartsWhenAnOverloadedNodeDies() {
        moved(NodeState.SUSPECT, NodeState.DOWN, OVERLOADED);
        world.later(30);
        moved(NodeState.DOWN, NodeState.UNREACHABLE, OVERLOADED);
        world.later(600);
        diesAndIsReplacedReplaceAfterThat();
    }

    @Test
    void aFaultStartsWithTheFailureThatJustifiesAReplacement() {
        moved(NodeState.SUSPECT, NodeState.UNREACHABLE, OVERLOADED);
        world.later(600);
        diesAndIsReplacedReplaceAfterThat();
    }

    /**
     * The simulator found: an incident that closed and opened again reused its request id, so the request was skipped.
     */
    @Test
    void aRequestHasTheVersionOfItsTransition() {
        moved(NodeState.SUSPECT, NodeState.DOWN, DEAD);
        world.later(60);
        assertThat(world.requests).singleElement()
                .satisfies(request -> assertThat(request.id()).endsWith("@" + version + "#1"));
    }
}
