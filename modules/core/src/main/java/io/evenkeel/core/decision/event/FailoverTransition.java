package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;

/**
 * Traffic of a service has moved, or is about to.
 *
 * @param active the cluster that clients should use
 * @param state only a person leads back from FAILED_OVER
 * @param version max(previous + 1, append time in µs), per service; also the fencing epoch of the failover's actions
 */
public record FailoverTransition(ServiceId service, ClusterId active, State state, Instant at, long version,
        long previousVersion, String incident, String reason) {

    public enum State {
        ON_PRIMARY, FAILING_OVER, FAILED_OVER
    }
}
