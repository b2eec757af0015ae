package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/** The templates, pipelines and stored scripts of a cluster. */
public record ClusterMetadata(JsonNode metadata) {

    /** No other API lists the scripts, and this one needs only {@code monitor}. */
    private static final String PATH = "/_cluster/state/metadata?local=true&filter_path=error,metadata.index_template,"
            + "metadata.component_template,metadata.templates,metadata.ingest,metadata.stored_scripts";

    public static ClusterMetadata read(ClusterClient cluster) throws ClusterException {
        return new ClusterMetadata(cluster.get(PATH).orThrow().path("metadata"));
    }

    JsonNode scripts() {
        var scripts = JsonNodeFactory.instance.objectNode();
        metadata.path("stored_scripts")
                .forEachEntry((id, script) -> scripts.putObject(id)
                        .setAll(((ObjectNode) script.deepCopy()).retain("lang", "source")));
        return scripts;
    }

    /** The paths of the templates that an index of this name would get, such as {@code index_template.logs}. */
    public Stream<String> findTemplates(String index) {
        return matching("index_template", index)
                .max(Comparator.comparingLong(found -> found.getValue().path("priority").asLong()))
                .map(chosen -> Stream.concat(Stream.of("index_template." + chosen.getKey()),
                        chosen.getValue()
                                .path("composed_of")
                                .valueStream()
                                .map(part -> "component_template." + part.asText())))
                .orElseGet(() -> matching("templates", index).map(legacy -> "templates." + legacy.getKey()));
    }

    private Stream<Map.Entry<String, JsonNode>> matching(String kind, String index) {
        return templates(kind).propertyStream()
                .filter(template -> template.getValue()
                        .path("index_patterns")
                        .valueStream()
                        .anyMatch(pattern -> DirectIndex.matches(pattern.asText(), index)));
    }

    /** @param path from {@link #findTemplates} */
    public JsonNode template(String path) {
        int dot = path.indexOf('.');
        return templates(path.substring(0, dot)).path(path.substring(dot + 1));
    }

    private JsonNode templates(String kind) {
        return kind.equals("templates") ? metadata.path(kind) : metadata.path(kind).path(kind);
    }

    /** The ids of the pipelines that this one calls. */
    public Stream<String> findCalls(String id) {
        return pipeline(id).findValues("pipeline").stream().map(call -> call.path("name").asText());
    }

    public JsonNode pipeline(String id) {
        return metadata.at("/ingest/pipeline")
                .valueStream()
                .filter(pipeline -> pipeline.path("id").asText().equals(id))
                .map(pipeline -> pipeline.path("config"))
                .findFirst()
                .orElse(JsonNodeFactory.instance.missingNode());
    }
}
