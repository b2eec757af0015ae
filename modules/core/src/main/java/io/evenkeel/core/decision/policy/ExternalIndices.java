package io.evenkeel.core.decision.policy;

import com.google.re2j.Pattern;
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

    /** Time between two comparisons by one vantage: a quarter of {@code maxLag}, from 2 s to 30 s. */
    public Duration interval() {
        return Duration.ofSeconds(Math.clamp(maxLag.toSeconds() / 4, 2, 30));
    }

    /** How long a comparison counts. One may be lost, and the next one may be slow. */
    public Duration maxAge() {
        return interval().multipliedBy(2).plusSeconds(20);
    }

    /** Whether an entry names this index, or is a pattern that matches it. */
    public boolean covers(String index) {
        return indices.stream().anyMatch(entry -> Pattern.matches(Pattern.quote(entry).replace("\\*", ".*"), index));
    }
}
