package io.evenkeel.core.decision.state;

import io.evenkeel.core.facts.TrafficCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The newest check of a service's traffic. */
public record KnownTraffic(TrafficCheck check, Instant at) {

    /** Checks come every few minutes, also with many services. */
    private static final Duration MAX_AGE = Duration.ofMinutes(30);

    public List<String> problems(Instant now) {
        return now.isAfter(at.plus(MAX_AGE))
                ? List.of("Route 53 was last checked at " + at + ". Check the processes of evenkeel run")
                : check.problems();
    }
}
