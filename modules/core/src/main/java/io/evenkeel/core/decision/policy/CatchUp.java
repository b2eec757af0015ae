package io.evenkeel.core.decision.policy;

import java.time.Duration;
import java.util.List;

/**
 * How to find out whether both clusters of a service have the same data.
 *
 * @param indices names of indices, aliases or data streams, or patterns with {@code *}; each is compared on its own
 * @param timeField a date field that holds the time at which a document was written
 * @param maxLag how far a cluster may be behind and still take the traffic
 */
public record CatchUp(List<String> indices, String timeField, Duration maxLag) {

    /** Twice the interval at which Kafka Connect commits, and at which a scheduled Logstash input typically runs. */
    public static final Duration MAX_LAG = Duration.ofMinutes(2);

    public CatchUp {
        indices = List.copyOf(indices);
    }
}
