package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Prevents the templates of the target from applying to a new copy.
 *
 * <p>
 * A request that creates an index cannot opt out of templates, and what a template adds, such as a default analyzer,
 * cannot be removed afterward. However, only the matching template with the highest priority applies. So while the copy
 * is being created, an empty template with the exact index name and the highest priority overrides all others.
 */
public record TemporaryTemplates(ReplicatedCluster cluster) {

    private static final String API = "/_index_template";
    /**
     * A temporary template of this age is removed as abandoned. Creating an index takes far less time, so no running
     * process still needs it.
     */
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(5);

    void add(String index, Instant now) throws ClusterException {
        var template = Map.of("index_patterns", List.of(index), "priority", Long.MAX_VALUE, "_meta",
                Map.of("createdAt", now.toEpochMilli()));
        var response = cluster.client().send("PUT", pathOf(index), Sources.writeRequest(template));
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not stored a template yet");
        }
    }

    /**
     * Returns why the cluster would reject an index with this definition, such as a missing synonym file. It only
     * simulates a template, and so changes nothing.
     */
    Optional<String> findError(Definition definition) throws ClusterException {
        var template = JsonNodeFactory.instance.objectNode().put("priority", Long.MAX_VALUE);
        template.putArray("index_patterns").add(ReservedNames.TEMPORARY_PREFIX + "simulation");
        var content = template.putObject("template");
        content.set("settings", definition.copiedSettings());
        content.set("mappings", definition.mapping().isObject() ? definition.mapping() : content.objectNode());
        var response = cluster.client().send("POST", API + "/_simulate?filter_path=error", template.toString());
        return response.status() == 400 ? Optional.of(response.error()) : Optional.empty();
    }

    void remove(String index) throws ClusterException {
        var response = cluster.client().send("DELETE", pathOf(index), "");
        if (response.status() != 404) {
            response.orThrow();
        }
    }

    /**
     * Removes the templates that a killed process or a failed request has left behind.
     *
     * @param isLeftover whether the template for a given index name is known to be unused. Any other template is
     *     removed only when it is old, because another replication may be using it
     */
    public void removeLeftovers(Predicate<String> isLeftover, Instant now) throws ClusterException {
        var metadata = ClusterMetadata.read(cluster.client());
        for (String path : metadata.listTemplates().toList()) {
            String name = ClusterMetadata.nameOf(path);
            if (name.startsWith(ReservedNames.TEMPORARY_PREFIX)) {
                String index = name.substring(ReservedNames.TEMPORARY_PREFIX.length());
                var createdAt = Instant.ofEpochMilli(metadata.find(path).at("/_meta/createdAt").asLong());
                if (isLeftover.test(index) || createdAt.plus(ABANDONED_AFTER).isBefore(now)) {
                    remove(index);
                }
            }
        }
    }

    private static String pathOf(String index) {
        return API + ReplicatedCluster.path(ReservedNames.TEMPORARY_PREFIX + index);
    }
}
