package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;

/** Why a call to AWS brought no result; shared by all ports. */
public sealed interface CallFailure
        extends InstanceHealth.PreState, InstanceHealth.Marking, TrafficSwitch.Position, TrafficSwitch.Switching {

    /** One line for people: the error code and message of AWS, or the error of the connection. */
    String detail();

    /**
     * AWS refused for now (rate limit, expired credentials, a change in progress): nothing was changed, and a retry may
     * help.
     */
    record TryLater(String detail) implements CallFailure {}

    /** AWS refused (permission, unknown resource, invalid request): nothing was changed, and a retry does not help. */
    record Denied(String detail) implements CallFailure {}

    /**
     * No answer, or a server error: a changing call <em>may have taken effect</em>. Only a read shows whether it did.
     */
    record Unavailable(String detail, Throwable cause) implements CallFailure {}

    default CallResult finding() {
        return switch (this) {
            case TryLater(var detail) -> new CallResult.TryLater(detail);
            case Denied(var detail) -> new CallResult.Denied(detail);
            case Unavailable(var detail, _) -> new CallResult.NoAnswer(detail);
        };
    }
}
