package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;

/** The cluster that serves a service now. Published to {@code service-states}. */
public record ServiceStatus(ServiceId service, ClusterId active, FailoverTransition.State state, Instant since,
        long version) {

    public static ServiceStatus of(FailoverTransition transition) {
        return new ServiceStatus(transition.service(), transition.active(), transition.state(), transition.at(),
                transition.version());
    }
}
