package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.Action;
import java.time.Instant;

/**
 * How far an operation has come.
 *
 * @param action that the operation carries out, or cleans up after
 * @param requestId identifies the operation. An incident can have several, such as a switch and its clean-up
 */
public record OperationProgress(String incident, String subject, Action action, String requestId, OperationStep step,
        Status status, String reason, Instant at, String policyRevision) implements Decision {

    public enum Status {
        IN_PROGRESS,
        /** The step should have ended by now. A person must look. */
        OVERDUE,
        /** The operation has worked, or a person has ended it. */
        DONE,
        /** The operation has ended, and has not worked. */
        GIVEN_UP;

        public boolean isEnd() {
            return this == DONE || this == GIVEN_UP;
        }
    }
}
