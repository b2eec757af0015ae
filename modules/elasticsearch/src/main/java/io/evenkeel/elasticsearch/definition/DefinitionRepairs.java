package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether an operator has repaired a difference that breaks searches in one cluster, while the other cluster
 * cannot be read. The reference is the value that a {@link DefinitionComparison} last found in the other cluster. Not
 * reusable.
 */
public final class DefinitionRepairs {

    private final ClusterClient cluster;
    /** The indices of the cluster, by the name or pattern that selects them. */
    private final Map<String, Collection<IndexGroup>> groups = new HashMap<>();

    public DefinitionRepairs(ClusterClient cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the differences that are repaired in this cluster. If a request fails, the remaining ones are not.
     *
     * @param breaking the differences that break searches
     * @param wanted returns the value in the other cluster, or null if that cluster is the one that lacks it
     */
    public List<DefinitionDifference> find(List<DefinitionDifference> breaking,
            Function<DefinitionDifference, @Nullable String> wanted) {
        var repaired = new ArrayList<DefinitionDifference>();
        try {
            for (var found : breaking) {
                String value = wanted.apply(found);
                if (value != null && isRepaired(found, value)) {
                    repaired.add(found);
                }
            }
        } catch (ClusterException _) {
            // The failure of the comparison is already reported, and the next one checks again.
        }
        return repaired;
    }

    private boolean isRepaired(DefinitionDifference found, String wanted) throws ClusterException {
        if (SharedComparison.isShared(found)) {
            var definition = ClusterMetadata.read(cluster).findOrRead(found.path(), cluster);
            return SharedComparison.describe(found.path(), definition).asText().equals(wanted);
        }
        var parts = found.path().split(DefinitionComparison.AFTER_INDEX, 2);
        String asked = found.index();
        if (asked == null || parts.length < 2) {
            return false;
        }
        var all = readGroups(asked);
        var named = all.stream().filter(group -> group.names().anyMatch(parts[0]::equals)).toList();
        // As in a comparison, any index may have the alias if the cluster lacks the index itself.
        for (var group : named.isEmpty() ? all : named) {
            if (group.aliases().propertyStream().anyMatch(alias -> parts[1].equals("aliases." + alias.getKey()))) {
                return true;
            }
        }
        if (named.isEmpty() || !parts[1].startsWith("mappings.")) {
            return false;
        }
        for (var group : named) {
            if (!hasType("mappings", Canonical.mapping(group.readMapping()), parts[1], wanted)) {
                return false;
            }
        }
        return true;
    }

    private Collection<IndexGroup> readGroups(String asked) throws ClusterException {
        var known = groups.get(asked);
        if (known == null) {
            known = IndexGroup.read(cluster, asked).values();
            groups.put(asked, known);
        }
        return known;
    }

    /** Searches a mapping, or the mapping of a field, for the type at {@code typePath}. */
    private static boolean hasType(String path, JsonNode mapping, String typePath, String wanted) {
        if (typePath.equals(path + ".type")) {
            return mapping.path("type").asText().equals(wanted);
        }
        for (String list : Differences.LISTS_OF_FIELDS) {
            for (var field : mapping.path(list).properties()) {
                if (hasType(path + "." + list + "." + field.getKey(), field.getValue(), typePath, wanted)) {
                    return true;
                }
            }
        }
        return false;
    }
}
