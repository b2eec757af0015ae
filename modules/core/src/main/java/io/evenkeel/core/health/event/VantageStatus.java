package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import java.time.Instant;

/** The current state of a vantage for one cluster: the value of {@code vantage-states}. */
public record VantageStatus(ClusterId cluster, Vantage vantage, VantageState state, Instant since, long version,
        String reason) {

    public static VantageStatus of(VantageTransition transition) {
        return new VantageStatus(transition.cluster(), transition.vantage(), transition.to(), transition.at(),
                transition.version(), transition.reason());
    }
}
