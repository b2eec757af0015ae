package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.decision.event.OperationStep;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The current step of an operation, with its deadline and its requests.
 *
 * @param startedAt the start of the whole operation, in broker time
 * @param deadline the time at which the step becomes overdue
 * @param reportedOverdue whether a decision has already reported the step as overdue
 * @param requests the number of requests published so far, for all steps
 * @param requestAt when to publish the request of the step; null while its outcome is pending
 * @param finding why the newest request did not complete the step; null if no request of this step has ended yet
 */
public record StepProgress(OperationStep step, Instant startedAt, Instant deadline, boolean reportedOverdue,
        int requests, @Nullable Instant requestAt, @Nullable String finding) {

    public static StepProgress start(OperationStep step, Instant now, Instant deadline) {
        return new StepProgress(step, now, deadline, false, 0, now, null);
    }

    /** Moves to the next step, whose request is due immediately. */
    public StepProgress at(OperationStep next, Instant nextDeadline) {
        return new StepProgress(next, startedAt, nextDeadline, false, requests, startedAt, null);
    }

    public StepProgress overdue() {
        return new StepProgress(step, startedAt, deadline, true, requests, requestAt, finding);
    }

    /**
     * Records that an action request was published for the current step.
     *
     * @param repeatAt when to publish another request if this one has no outcome; null for never
     */
    public StepProgress requested(@Nullable Instant repeatAt) {
        return new StepProgress(step, startedAt, deadline, reportedOverdue, requests + 1, repeatAt, finding);
    }

    public StepProgress retriedAt(Instant time, String found) {
        return new StepProgress(step, startedAt, deadline, reportedOverdue, requests, time, found);
    }

    public boolean isRequestDue(Instant now) {
        return requestAt != null && !now.isBefore(requestAt);
    }

    public boolean isPastDeadline(Instant now) {
        return !now.isBefore(deadline);
    }

    /**
     * Returns whether this action request or an earlier one of the same step may have made the change in AWS, although
     * the outcome does not say so. A refusal rules that out, because it follows a read that has shown no change.
     */
    public boolean mayHaveTakenEffect(ActionOutcome outcome) {
        boolean hadEarlierAttempt = outcome.attempt() > 1 || finding != null;
        return outcome.status() == Status.UNKNOWN_EFFECT || (hadEarlierAttempt && outcome.status() != Status.REFUSED);
    }
}
