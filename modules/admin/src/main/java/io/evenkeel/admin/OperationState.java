package io.evenkeel.admin;

import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationProgress.Status;
import java.util.HashMap;
import java.util.List;

/** How far the operation of an order has come, with its clean-up. */
public enum OperationState {

    /** No {@code run} process has answered the order yet. */
    NOT_STARTED,
    RUNNING,
    /** It continues, but a person must look. */
    OVERDUE,
    /** It was refused or given up, and everything is cleaned up. */
    REFUSED,
    DONE;

    /** @param decisions of the order's incident, oldest first */
    public static OperationState of(List<Decision> decisions) {
        var newest = new HashMap<String, Status>();
        for (var decision : decisions) {
            if (decision instanceof OperationProgress progress) {
                newest.put(progress.requestId(), progress.status());
            } else if (decision instanceof ActionVerdict verdict) {
                if (verdict.requestId() == null) {
                    return REFUSED;
                }
                newest.put(verdict.requestId(), Status.IN_PROGRESS);
            }
        }
        if (newest.isEmpty()) {
            return NOT_STARTED;
        }
        if (newest.containsValue(Status.OVERDUE)) {
            return OVERDUE;
        }
        if (newest.containsValue(Status.IN_PROGRESS)) {
            return RUNNING;
        }
        return newest.containsValue(Status.GIVEN_UP) ? REFUSED : DONE;
    }
}
