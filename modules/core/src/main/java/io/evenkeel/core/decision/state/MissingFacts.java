package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.IncidentId;
import java.time.Instant;

/**
 * Facts about a cluster that no agent can read.
 *
 * @param problem one line for people: what failed, such as a missing right or a wrong address
 * @param reported whether there is an alert
 */
public record MissingFacts(ClusterId cluster, Instant since, String problem, boolean reported) {

    public MissingFacts with(String next, boolean nowReported) {
        return new MissingFacts(cluster, since, next, nowReported);
    }

    public String incident() {
        return new IncidentId("facts/" + cluster, since).toString();
    }

    public StopCause cause() {
        return new StopCause(StopCause.Kind.FACTS_MISSING, cluster.value(), problem);
    }
}
