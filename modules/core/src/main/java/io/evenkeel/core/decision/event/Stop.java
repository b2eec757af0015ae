package io.evenkeel.core.decision.event;

import java.time.Instant;

/** Evenkeel stops actions by itself, or lets them continue. */
public record Stop(String incident, StopCause cause, Status status, String reason, Instant at, String policyRevision)
        implements Decision {

    public enum Status {
        IMPOSED, ENDED
    }

    @Override
    public String subject() {
        return cause.kind().subject(cause.scope());
    }
}
