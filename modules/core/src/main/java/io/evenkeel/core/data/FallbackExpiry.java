package io.evenkeel.core.data;

import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.ReplicationReading;
import java.time.Duration;

/** The rules for the expiry of a fallback alias that also apply while Kafka is down. */
public final class FallbackExpiry {

    /** Covers a restart of {@code run}, and a few renewals that fail. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private FallbackExpiry() {}

    /** Returns how long a confirmation lasts: the shortest {@code maxLag} of the service, plus a margin. */
    public static Duration lifetime(Service service) {
        var shortest = service.maxLag(null);
        for (String index : service.indexNames()) {
            if (service.maxLag(index).compareTo(shortest) < 0) {
                shortest = service.maxLag(index);
            }
        }
        return shortest.plus(MARGIN);
    }

    /** Returns whether the writer's report alone shows that the copies are current and complete. No lag is excused. */
    public static boolean isConfirmedBy(ReplicationReading reading, Service service) {
        if (service.replicated().isEmpty() || service.replicated().size() < service.indexNames().size()) {
            return false;
        }
        var known = KnownReplication.first(reading, reading.readAt());
        var facts = new ReplicationFacts(service, known).list(Excuses.NONE, reading.readAt());
        return Strictness.FALLBACK.judge(facts).allowsMove();
    }
}
