package io.evenkeel.core.action;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of an action request: a claim, or a final result. The newest outcome for a request id is the one that
 * counts.
 *
 * @param request the complete request, so that a new owner can continue without reading the request topic
 * @param owner the process that claimed the request
 * @param attempt 1 for the first claim, and one more for each further claim
 * @param leaseExpiresAt the broker time before which no other process acts on the request
 * @param at the broker time at which the outcome was written, according to the owner's newest tick
 * @param detail one line for operators: what was done, the gate that blocked with its detail, or the error
 * @param undo the AWS command that reverses the change; null if there is none
 * @param healthCheckVersion the version of the health check before a call that may have moved the traffic; null if
 *     there is none. See {@link OpenClaim}
 */
public record ActionOutcome(ActionRequest request, Status status, String owner, int attempt, Instant leaseExpiresAt,
        Instant at, String detail, @Nullable String undo, @Nullable Long healthCheckVersion) {

    public ActionOutcome(ActionRequest request, Status status, String owner, int attempt, Instant leaseExpiresAt,
            Instant at, String detail, @Nullable String undo) {
        this(request, status, owner, attempt, leaseExpiresAt, at, detail, undo, null);
    }

    /** Creates an outcome without an undo command. */
    public ActionOutcome(ActionRequest request, Status status, String owner, int attempt, Instant leaseExpiresAt,
            Instant at, String detail) {
        this(request, status, owner, attempt, leaseExpiresAt, at, detail, null);
    }

    /** STARTED is a claim. All other statuses are final. */
    public enum Status {
        STARTED,
        /** AWS has accepted the change. */
        SUCCEEDED,
        /** The desired state already existed, so this attempt made no call. An earlier one may have made it. */
        ALREADY_DONE,
        /** A gate blocked the call, so none was made. */
        REFUSED,
        /** AWS returned a temporary error or did not respond, or the lease left no time for a call. Nothing changed. */
        POSTPONED,
        /** AWS returned a permanent error, such as for a missing permission. Nothing was changed. */
        FAILED,
        /** A call was made, but neither its response nor a later read shows whether it took effect. */
        UNKNOWN_EFFECT;

        public boolean isEnd() {
            return this != STARTED;
        }

        /** Returns whether the desired state now exists. */
        public boolean isEffective() {
            return this == SUCCEEDED || this == ALREADY_DONE;
        }
    }

}
