package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Traffic of a service has moved, or is about to.
 *
 * @param active the cluster that clients should use
 * @param version max(previous + 1, append time in µs), per service; also the service version of a switch's requests
 */
public record FailoverTransition(ServiceId service, ClusterId active, ServicePhase phase, Instant at, long version,
        long previousVersion, @Nullable String incident, String reason) {

    public boolean isSwitching() {
        return phase instanceof ServicePhase.Switching;
    }

    public boolean isStableOn(ClusterId cluster) {
        return !isSwitching() && active.equals(cluster);
    }
}
