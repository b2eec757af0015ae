package io.evenkeel.core.health;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies an incident from its first failure until it is resolved. Events and commands have its text, such as
 * {@code primary/data-1@1795343512000000}. Only this class writes and reads that text.
 *
 * @param subject a node, a cluster, a service, or another thing that fails, such as a storm
 * @param openedAt of the first failure, in broker time; kept to the microsecond
 */
public record IncidentId(String subject, Instant openedAt) {

    private static final Pattern TEXT = Pattern.compile("(.+)@([0-9]{1,18})(\\+[0-9]+)?");

    public IncidentId {
        openedAt = openedAt.truncatedTo(ChronoUnit.MICROS);
    }

    public static IncidentId of(NodeTransition transition) {
        return new IncidentId(transition.node().toString(), transition.firstFailureAt());
    }

    public static IncidentId of(ClusterTransition transition) {
        return new IncidentId(transition.cluster().value(), transition.firstFailureAt());
    }

    /** The id of another incident that begins with the same alert as {@code first}. */
    public static String numbered(String first, int number) {
        return first + "+" + number;
    }

    /** Ignores the number of {@link #numbered}. Empty for a text that is not the id of an incident. */
    public static Optional<IncidentId> parse(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var openedAt = Instants.ofMicros(Long.parseLong(parts.group(2)));
        return Optional.of(new IncidentId(parts.group(1), openedAt));
    }

    /** The cluster or the service that fails, or whose node fails. Other incidents give a name that nothing has. */
    public Subject owner() {
        return Subject.parse(subject).withoutNode();
    }

    @Override
    public String toString() {
        return subject + "@" + Instants.micros(openedAt);
    }
}
