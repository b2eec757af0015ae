package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ServiceId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How the definitions of a service's indices, such as mappings, settings and aliases, differ between its two clusters.
 *
 * @param differences the most important differences, starting with those that break searches
 * @param problem why the definitions could not be compared; null if they were compared
 * @param repaired if they could not be compared: the paths of earlier differences that have ended, according to the
 *     cluster that can still be read
 * @param accessProblem why the users and roles were left out of the comparison; null if they were not
 */
public record DefinitionReading(ServiceId service, List<DefinitionDifference> differences, @Nullable String problem,
        List<String> repaired, @Nullable String accessProblem) {

    /** The limit for each cluster. It is high, because only the repair of a listed difference can be recognized. */
    private static final int MAX_BREAKING = 100;
    private static final int MAX_OTHERS = 20;
    private static final String UNLISTED = "at least one more alias or field type";

    public DefinitionReading {
        differences = List.copyOf(differences);
        repaired = List.copyOf(repaired);
    }

    public DefinitionReading(ServiceId service, List<DefinitionDifference> differences, @Nullable String problem) {
        this(service, differences, problem, List.of());
    }

    public DefinitionReading(ServiceId service, List<DefinitionDifference> differences, @Nullable String problem,
            List<String> repaired) {
        this(service, differences, problem, repaired, null);
    }

    /**
     * Keeps the most important differences. If too many break a cluster, one entry stands for the rest, so that a
     * repair of the listed ones is not taken for a repair of all.
     */
    public static DefinitionReading of(ServiceId service, List<DefinitionDifference> all) {
        var kept = new LinkedHashSet<DefinitionDifference>();
        kept.addAll(limit(all, DefinitionDifference::breaksStandby, "present", null));
        kept.addAll(limit(all, DefinitionDifference::breaksPrimary, null, "present"));
        kept.addAll(all.stream()
                .filter(found -> !found.breaksSearches() && !found.concernsAccess())
                .limit(MAX_OTHERS)
                .toList());
        kept.addAll(all.stream().filter(DefinitionDifference::concernsAccess).limit(MAX_OTHERS).toList());
        return new DefinitionReading(service, List.copyOf(kept), null);
    }

    public DefinitionReading withAccessProblem(@Nullable String reason) {
        return new DefinitionReading(service, differences, problem, repaired, reason);
    }

    private static List<DefinitionDifference> limit(List<DefinitionDifference> all,
            Predicate<DefinitionDifference> breaks, @Nullable String primary, @Nullable String standby) {
        var breaking = all.stream().filter(breaks).toList();
        if (breaking.size() <= MAX_BREAKING) {
            return breaking;
        }
        var kept = new ArrayList<>(breaking.subList(0, MAX_BREAKING));
        kept.add(new DefinitionDifference(breaking.get(MAX_BREAKING).index(), UNLISTED, primary, standby, true));
        return kept;
    }
}
