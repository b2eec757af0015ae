package io.evenkeel.topology.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Tick;
import io.evenkeel.topology.decode.Tombstone;
import java.util.List;

/** Turns decoded records of {@code probe-results} and {@code targets} into inputs of the rules. */
public final class HealthInputs {

    private HealthInputs() {}

    /**
     * Converts a decoded record to an input of the health rules.
     *
     * @throws IllegalStateException for an event that belongs on neither {@code probe-results} nor {@code targets}
     */
    public static HealthInput of(Object event) {
        return switch (event) {
            case ProbeResult result -> new HealthInput.Probed(result);
            case NodeTarget target -> new HealthInput.NodeExpected(target);
            case HealthInput.ClusterExpected expected -> expected;
            case Tick _ -> new HealthInput.Ticked();
            case Tombstone gone -> Subject.parse(gone.key()) instanceof Subject.Node node
                    ? new HealthInput.NodeForgotten(node.id())
                    : new HealthInput.ClusterExpected(new ClusterId(gone.key()), List.of());
            default -> throw new IllegalStateException("not an input of HEALTH: " + event.getClass().getName());
        };
    }
}
