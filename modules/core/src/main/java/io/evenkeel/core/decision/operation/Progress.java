package io.evenkeel.core.decision.operation;

import io.evenkeel.core.decision.event.OperationStep;
import java.time.Instant;

/**
 * How far an operation has come.
 *
 * @param startedAt of the whole operation, in broker time
 * @param deadline from then on the step is overdue
 * @param reportedOverdue whether a decision has said that a person must look
 */
public record Progress(OperationStep step, Instant startedAt, Instant deadline, boolean reportedOverdue) {

    public static Progress start(OperationStep step, Instant now, Instant deadline) {
        return new Progress(step, now, deadline, false);
    }

    public Progress at(OperationStep next, Instant nextDeadline) {
        return new Progress(next, startedAt, nextDeadline, false);
    }

    public Progress overdue() {
        return new Progress(step, startedAt, deadline, true);
    }

    public boolean isPastDeadline(Instant now) {
        return !now.isBefore(deadline);
    }
}
