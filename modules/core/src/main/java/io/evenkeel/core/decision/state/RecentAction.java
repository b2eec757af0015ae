package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import java.time.Instant;

/** A recent request, for the gates that count actions. Removed if a gate refuses it right before the call. */
public record RecentAction(String request, String incident, Decision.Action action, ClusterId cluster, Instant at) {

    public boolean isReplacementIn(ClusterId other) {
        return action == Decision.Action.REPLACE_INSTANCE && cluster.equals(other);
    }
}
