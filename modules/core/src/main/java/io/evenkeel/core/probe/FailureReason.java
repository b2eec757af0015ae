package io.evenkeel.core.probe;

import io.evenkeel.core.health.ResultHistory;

/** Why a probe failed. {@link Proof} says what each reason proves. */
public enum FailureReason {
    /** No process listens on the port. */
    CONNECT_REFUSED(2),
    /**
     * No connection before the deadline, or no route to the host: it is gone or unreachable, or its backlog is full.
     */
    CONNECT_TIMEOUT(3),
    /** Connected, but no response before the deadline: overloaded, paused or unreachable. */
    READ_TIMEOUT(4),
    /** The connection was closed during the request. */
    RESET(5),
    /**
     * http instead of https or the other way round, or a certificate that is untrusted, expired or for another host.
     */
    TLS(6),
    /** An HTTP status that a healthy node does not return. */
    HTTP_STATUS(7),
    /** Status 200 with a wrong body: another cluster, not JSON, an empty node list. */
    BODY_MISMATCH(8),
    /** The host name has no address, or this agent has no network. */
    ADDRESS(9),
    /** Status 429: the node is alive and rejects requests. */
    OVERLOADED(12),
    /** A data path is fuller than the flood-stage watermark. */
    DISK(13),
    /** Healthy, but far slower than this node usually answers this vantage. */
    SLOW(14),
    /** A reason that this version does not know. */
    OTHER(15);

    private final int code;

    FailureReason(int code) {
        this.code = code;
    }

    /** Must never change: {@link ResultHistory} stores it, in 4 bits. */
    public int code() {
        return code;
    }
}
