package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;

/** The cluster that serves a service now. Published to {@code service-states}. */
public record ServiceStatus(ServiceId service, ClusterId active, ServicePhase phase, Instant since, long version) {

    public static ServiceStatus of(FailoverTransition transition) {
        return new ServiceStatus(transition.service(), transition.active(), transition.phase(), transition.at(),
                transition.version());
    }

    public boolean isSwitching() {
        return phase instanceof ServicePhase.Switching;
    }

    /** Such as {@code search runs on primary and switches to standby}. */
    public String describe() {
        return service + " runs on " + active
                + (phase instanceof ServicePhase.Switching(var to) ? " and switches to " + to : "");
    }
}
