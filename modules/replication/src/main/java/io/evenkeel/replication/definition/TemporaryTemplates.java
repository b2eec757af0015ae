package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.rules.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps the templates of the target out of a new copy.
 *
 * <p>
 * A request that creates an index cannot opt out of templates, and what a template adds, such as a default analyzer,
 * cannot be removed afterwards. But only the matching template with the highest priority applies. So an empty one with
 * the exact name of the index exists while the copy is created.
 */
public record TemporaryTemplates(Cluster cluster) {

    private static final String API = "/_index_template";

    void add(String index) throws ClusterException {
        var template = Map.of("index_patterns", List.of(index), "priority", Long.MAX_VALUE);
        var answer = cluster.client().send("PUT", pathOf(index), Sources.writeRequest(template));
        if (!answer.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not stored a template yet");
        }
    }

    void remove(String index) throws ClusterException {
        var answer = cluster.client().send("DELETE", pathOf(index), "");
        if (answer.status() != 404) {
            answer.orThrow();
        }
    }

    /**
     * Removes the templates that a killed process or a failed request has left behind.
     *
     * @param isLeftover by the name of the index
     */
    public void removeLeftovers(Predicate<String> isLeftover) throws ClusterException {
        var indices = ClusterMetadata.read(cluster.client())
                .listTemplates()
                .map(ClusterMetadata::nameOf)
                .filter(name -> name.startsWith(ReservedNames.TEMPORARY_PREFIX))
                .map(name -> name.substring(ReservedNames.TEMPORARY_PREFIX.length()));
        for (String index : indices.filter(isLeftover).toList()) {
            remove(index);
        }
    }

    private static String pathOf(String index) {
        return API + Cluster.path(ReservedNames.TEMPORARY_PREFIX + index);
    }
}
