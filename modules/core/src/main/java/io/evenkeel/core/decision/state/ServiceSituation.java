package io.evenkeel.core.decision.state;

import io.evenkeel.core.decision.event.ServiceStatus;
import java.time.Instant;

/**
 * The current state of a service.
 *
 * @param lastFailoverAt {@link Instant#EPOCH} when it has never failed over
 * @param incident that moved it last
 * @param progress of the newest failover
 */
public record ServiceSituation(ServiceStatus status, Instant lastFailoverAt, String incident, Progress progress) {

    /** How far clients have followed a failover. */
    public enum Progress {
        /** No failover, or it was not reported yet. */
        NONE,
        /** Clients may still use the old answer of their resolver. */
        WAITING,
        /** They should have followed by now. */
        LATE,
        /** Somebody has changed Route 53 back, and the primary still fails. */
        CHANGED_BACK,
        /** The name leads to the standby, and a search works there. */
        REACHED
    }

    public ServiceSituation at(Progress next) {
        return new ServiceSituation(status, lastFailoverAt, incident, next);
    }
}
