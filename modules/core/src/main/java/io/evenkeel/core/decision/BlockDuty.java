package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import java.util.List;

/**
 * What each {@code run} process does about the write block of a service in one cluster, between operations.
 *
 * <p>
 * The state of the service alone never justifies a block, because an operator may have changed Route 53 since. So a
 * process reads Evenkeel's own switch right before it sets one, and from time to time while one exists.
 */
public enum BlockDuty {
    /** Change nothing, because an operation owns the block. */
    LEAVE,
    /** Remove a block of Evenkeel, which a slow process has set after its removal. */
    CLEAR,
    /** Remove the block if the switch selects this cluster. */
    WATCH,
    /** Like WATCH. Also block each writable index, if the switch selects the other cluster. */
    BLOCK;

    public static BlockDuty of(Service service, ServiceStatus status, ClusterId cluster) {
        if (status.isSwitching() || !service.uses(status.active())) {
            return LEAVE;
        }
        var wanted = status.writeBlock();
        if (status.active().equals(cluster)) {
            return wanted == null ? LEAVE : CLEAR;
        }
        return switch (wanted) {
            case NONE -> status.mayHaveForgottenWriteBlock() ? WATCH : CLEAR;
            case null -> WATCH;
            case PAUSED -> WATCH;
            case SWITCH, FENCE, RESTORED_FENCE -> BLOCK;
        };
    }

    /**
     * Returns the entries to block, apart from their logs. A fence spares external indices, because another tool must
     * update them.
     */
    public static List<DirectIndex> indices(Service service, ServiceStatus status) {
        var direct = service.direct();
        if (status.writeBlock() == BlockState.SWITCH && direct != null) {
            return direct.entries();
        }
        return service.replicated();
    }
}
