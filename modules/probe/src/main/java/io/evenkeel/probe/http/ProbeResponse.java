package io.evenkeel.probe.http;

import io.evenkeel.core.probe.FailureReason;

/** An HTTP response with any status, or the reason why there is none. */
public sealed interface ProbeResponse {

    /**
     * The server requires a login, and got none because it is not in the {@link LoginScope}. It is alive. This proves
     * nothing about searches or about the login.
     */
    Failed NEEDS_LOGIN = new Failed(FailureReason.OTHER,
            "it gets no login, because it is not configured and no seed has listed it as a node");

    /** @param body decoded as UTF-8; may be empty */
    record Response(int status, String body) implements ProbeResponse {}

    /** @param detail one line of at most {@value OneLine#MAX} characters */
    record Failed(FailureReason reason, String detail) implements ProbeResponse {}
}
