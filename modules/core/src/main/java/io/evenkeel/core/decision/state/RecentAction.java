package io.evenkeel.core.decision.state;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Instant;

/** A recent request, for the gates that count actions. Removed if a gate refuses it right before the call. */
public record RecentAction(String request, String incident, Action action, ClusterId cluster, Instant at) {

    public boolean isReplacementIn(ClusterId other) {
        return action == Action.REPLACE_INSTANCE && cluster.equals(other);
    }
}
