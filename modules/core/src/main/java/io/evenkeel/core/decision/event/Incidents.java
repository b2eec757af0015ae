package io.evenkeel.core.decision.event;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Versions;
import java.time.Instant;

/** Incident ids. An incident keeps its id from the first failure until it is resolved. */
public final class Incidents {

    private Incidents() {}

    public static String of(NodeTransition transition) {
        return transition.node() + "@" + Versions.micros(transition.firstFailureAt());
    }

    public static String of(ClusterTransition transition) {
        return transition.cluster() + "@" + Versions.micros(transition.firstFailureAt());
    }

    /** For anything else, such as a storm. */
    public static String of(String subject, Instant since) {
        return subject + "@" + Versions.micros(since);
    }
}
