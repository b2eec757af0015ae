package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.time.Instant;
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
        put(index, describe(index, now));
    }

    /**
     * Adds the template from which the next generations of a data stream get their whole definition, because a rollover
     * accepts none.
     */
    void addForStream(String stream, ObjectNode content, Instant now) throws ClusterException {
        var template = describe(stream, now);
        template.putObject("data_stream")
                .putObject("timestamp_field")
                .put("name", content.at("/mappings/_data_stream_timestamp/timestamp_field/name").asText("@timestamp"));
        put(stream, template.set("template", content));
    }

    private static ObjectNode describe(String pattern, Instant now) {
        var template = matching(pattern);
        template.putObject("_meta").put("createdAt", now.toEpochMilli());
        return template;
    }

    private static ObjectNode matching(String pattern) {
        var template = JsonNodeFactory.instance.objectNode().put("priority", Long.MAX_VALUE);
        template.putArray("index_patterns").add(pattern);
        return template;
    }

    private void put(String index, JsonNode template) throws ClusterException {
        var response = cluster.client().send("PUT", pathOf(index), template.toString());
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not stored a template yet");
        }
    }

    /**
     * Returns why the cluster would reject an index with this definition, such as a missing synonym file. It only
     * simulates a template, and so changes nothing.
     */
    Optional<String> findError(Definition definition) throws ClusterException {
        var template = matching(ReservedNames.TEMPORARY_PREFIX + "simulation");
        template.set("template", definition.toRequest());
        var response = cluster.client().send("POST", API + "/_simulate?filter_path=error", template.toString());
        return response.status() == 400 ? Optional.of(response.error()) : Optional.empty();
    }

    void remove(String index) throws ClusterException {
        var response = cluster.client().send("DELETE", pathOf(index), "");
        if (response.status() == 400) {
            // OpenSearch deletes no template that matches a data stream, so it must first match something else.
            var unused = matching(ReservedNames.TEMPORARY_PREFIX + index);
            response = cluster.client().send("PUT", pathOf(index), unused.toString());
            if (response.status() == 400) {
                keepForRollovers(index);
                return;
            }
            response.orThrow();
            response = cluster.client().send("DELETE", pathOf(index), "");
        }
        if (response.status() != 404) {
            response.orThrow();
        }
    }

    /**
     * A data stream keeps its temporary template until the cluster has another one for it. If applications roll it over
     * before that, a policy must be able to adopt the new generation.
     */
    private void keepForRollovers(String stream) throws ClusterException {
        var template =
                Sources.asTree(cluster.client().get(pathOf(stream)).orThrow().at("/index_templates/0/index_template"));
        if (template.at("/template/settings/index/plugins") instanceof ObjectNode plugins
                && plugins.remove("index_state_management") != null) {
            put(stream, template);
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
