package io.evenkeel.probe.http;

import io.evenkeel.core.probe.FailureReason;

/** An HTTP response with any status, or the reason why there is none. */
public sealed interface ProbeResponse {

    /** @param body decoded as UTF-8; may be empty */
    record Response(int status, String body) implements ProbeResponse {}

    /** @param detail one line of at most {@value OneLine#MAX} characters */
    record Failed(FailureReason reason, String detail) implements ProbeResponse {}
}
