package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;

/**
 * A cluster for which a rule threw an exception. Its state may be wrong, so Evenkeel takes no action there until an
 * operator resumes it.
 */
public record Isolation(ClusterId cluster, String error, Instant since) {

    public String incident() {
        return new IncidentId(cluster + "/rule-error", since).toString();
    }

    public StopCause cause() {
        return new StopCause(StopCause.Kind.RULE_ERROR, cluster.value(), error);
    }

    /** Returns the command that ends the isolation. */
    public Remedy.ForGate remedy() {
        return new Remedy.Resume(Subject.of(cluster));
    }
}
