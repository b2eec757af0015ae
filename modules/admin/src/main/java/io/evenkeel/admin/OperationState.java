package io.evenkeel.admin;

import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Decision.Verdict;
import java.util.LinkedHashMap;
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
        var newest = new LinkedHashMap<String, Verdict>();
        decisions.forEach(decision -> newest.put(decision.requestId(), decision.verdict()));
        if (newest.isEmpty()) {
            return NOT_STARTED;
        }
        if (newest.containsValue(Verdict.OVERDUE)) {
            return OVERDUE;
        }
        if (newest.containsValue(Verdict.IN_PROGRESS)) {
            return RUNNING;
        }
        return newest.containsValue(Verdict.REFUSE) ? REFUSED : DONE;
    }
}
