package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.GateName;
import java.util.List;
import java.util.Optional;

/**
 * Whether the gates would allow moving the traffic of a service now. Alerts use it to say whether a failover or a
 * switch is possible.
 *
 * @param failover the gates that would block a failover if the active cluster were FAILED now, in evaluation order
 * @param planned the gates that would refuse a planned switch now
 */
public record Readiness(List<Block> failover, List<Block> planned) {

    /**
     * A gate that does not pass.
     *
     * @param detail what the gate has found. It may contain numbers that change with each reading
     */
    public record Block(GateName gate, String detail) {}

    public Readiness {
        failover = List.copyOf(failover);
        planned = List.copyOf(planned);
    }

    /** Returns the first gate that would block a failover even with the required approval. */
    public Optional<Block> findObstacle() {
        var pending = failover.stream().map(Block::gate).toList();
        return failover.stream().filter(block -> !block.gate().awaitsApproval(pending)).findFirst();
    }

    public boolean allowsSwitch() {
        return planned.isEmpty();
    }

    public Optional<Block> findFailoverBlock(GateName gate) {
        return failover.stream().filter(block -> block.gate() == gate).findFirst();
    }

    public boolean refusesSwitch(GateName gate) {
        return planned.stream().anyMatch(block -> block.gate() == gate);
    }
}
