package io.evenkeel.core.decision.state;

import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last comparison of the definitions of a service.
 *
 * @param at when it was received
 * @param problem why a later one has failed; null if none has
 */
public record KnownDefinitions(List<Seen> differences, Instant at, @Nullable String problem) {

    /** A deployment reaches one cluster first. It gets this long for the other one, on top of {@code maxLag}. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** @param since the first of the comparisons in a row that have found it */
    public record Seen(DefinitionDifference difference, Instant since) {}

    public KnownDefinitions {
        differences = List.copyOf(differences);
    }

    /** A comparison that has failed neither ends a difference, nor lets its grace period pass. */
    KnownDefinitions after(DefinitionReading reading, Instant now) {
        if (reading.problem() != null) {
            return new KnownDefinitions(differences, at, reading.problem());
        }
        var seen = reading.differences()
                .stream()
                .map(found -> new Seen(found,
                        differences.stream()
                                .filter(known -> known.difference().path().equals(found.path()))
                                .map(Seen::since)
                                .findFirst()
                                .orElse(now)));
        return new KnownDefinitions(seen.toList(), now, null);
    }

    /** The differences that have outlasted their grace period. */
    public List<DefinitionDifference> lasting(Service service) {
        return differences.stream()
                .filter(seen -> !at.isBefore(seen.since().plus(GRACE).plus(service.maxLag(seen.difference().index()))))
                .map(Seen::difference)
                .toList();
    }
}
