package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.IncidentId;
import java.time.Instant;

/**
 * A cluster for which a rule threw. Its state may be wrong, so Evenkeel does nothing there until a person releases it.
 */
public record Isolation(ClusterId cluster, String error, Instant since) {

    public String incident() {
        return new IncidentId(cluster + "/rule-error", since).toString();
    }

    public String decisionSubject() {
        return cluster + "/*/rule-error";
    }
}
