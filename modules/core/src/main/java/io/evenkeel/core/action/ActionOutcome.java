package io.evenkeel.core.action;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * State of a request. The newest outcome of a request id counts.
 *
 * @param request complete, so that a new owner can continue without the request topic
 * @param owner the process that claimed it
 * @param attempt 1 for the first claim, plus 1 for each further one
 * @param leaseExpiresAt no other process acts before this (broker time)
 * @param at broker time when it was written, by the newest tick of the owner
 * @param detail one line for people: what was done, the gate that blocked and its numbers, or the error
 * @param undo the AWS command that reverses the change; null if there is none
 */
public record ActionOutcome(ActionRequest request, Status status, String owner, int attempt, Instant leaseExpiresAt,
        Instant at, String detail, @Nullable String undo) {

    /** Without a command that reverses it. */
    public ActionOutcome(ActionRequest request, Status status, String owner, int attempt, Instant leaseExpiresAt,
            Instant at, String detail) {
        this(request, status, owner, attempt, leaseExpiresAt, at, detail, null);
    }

    /** STARTED is a claim. All others are final. */
    public enum Status {
        STARTED,
        /** AWS has accepted the change. */
        SUCCEEDED,
        /** The wanted state was already there, so no call was made. */
        ALREADY_DONE,
        /** A gate blocked the call, so none was made. */
        REFUSED,
        /** AWS refused for now, such as for expired credentials, or did not answer. Nothing was changed. */
        POSTPONED,
        /** AWS refused permanently, such as for a missing permission. Nothing was changed. */
        FAILED,
        /** A call was made, and neither its answer nor a read shows whether it took effect. */
        UNKNOWN_EFFECT;

        public boolean isEnd() {
            return this != STARTED;
        }

        /** Whether the wanted state is there. */
        public boolean isEffective() {
            return this == SUCCEEDED || this == ALREADY_DONE;
        }
    }

}
