package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.decision.event.OperationStep;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far an operation has come.
 *
 * @param startedAt of the whole operation, in broker time
 * @param deadline from then on the step is overdue
 * @param reportedOverdue whether a decision has said that a person must look
 * @param requests published so far, for all steps
 * @param requestAt when to publish the request of the step; null while its outcome is awaited
 * @param finding why the newest request of the step did not end it; null if there was none
 */
public record Progress(OperationStep step, Instant startedAt, Instant deadline, boolean reportedOverdue, int requests,
        @Nullable Instant requestAt, @Nullable String finding) {

    public static Progress start(OperationStep step, Instant now, Instant deadline) {
        return new Progress(step, now, deadline, false, 0, now, null);
    }

    /** The request of that step is due at once. */
    public Progress at(OperationStep next, Instant nextDeadline) {
        return new Progress(next, startedAt, nextDeadline, false, requests, startedAt, null);
    }

    public Progress overdue() {
        return new Progress(step, startedAt, deadline, true, requests, requestAt, finding);
    }

    /** @param repeatAt when to publish another request if this one has no outcome; null for never */
    public Progress requested(@Nullable Instant repeatAt) {
        return new Progress(step, startedAt, deadline, reportedOverdue, requests + 1, repeatAt, finding);
    }

    public Progress retriedAt(Instant time, String found) {
        return new Progress(step, startedAt, deadline, reportedOverdue, requests, time, found);
    }

    public boolean isRequestDue(Instant now) {
        return requestAt != null && !now.isBefore(requestAt);
    }

    public boolean isPastDeadline(Instant now) {
        return !now.isBefore(deadline);
    }

    /**
     * Whether this request or an earlier one of the step may have made the change, although the outcome does not say
     * so. A refusal follows a read that has shown that none did.
     */
    public boolean mayHaveTakenEffect(ActionOutcome outcome) {
        boolean hadEarlierAttempt = outcome.attempt() > 1 || finding != null;
        return outcome.status() == Status.UNKNOWN_EFFECT || (hadEarlierAttempt && outcome.status() != Status.REFUSED);
    }
}
