package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ServiceId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the definitions of a service differ between its clusters.
 *
 * @param differences at most {@value #MAX_DIFFERENCES}, first those that break searches
 * @param problem why the definitions could not be compared; null if they were
 */
public record DefinitionReading(ServiceId service, List<DefinitionDifference> differences, @Nullable String problem) {

    private static final int MAX_DIFFERENCES = 20;

    public DefinitionReading {
        differences = List.copyOf(differences);
    }

    /** Keeps the most important differences. Those that break one cluster never displace all of the other one. */
    public static DefinitionReading of(ServiceId service, List<DefinitionDifference> all) {
        var kept = Stream.of(all.stream().filter(DefinitionDifference::breaksStandby).limit(MAX_DIFFERENCES / 2),
                all.stream().filter(DefinitionDifference::breaksPrimary).limit(MAX_DIFFERENCES / 2), all.stream())
                .flatMap(part -> part)
                .distinct()
                .limit(MAX_DIFFERENCES);
        return new DefinitionReading(service, kept.toList(), null);
    }
}
