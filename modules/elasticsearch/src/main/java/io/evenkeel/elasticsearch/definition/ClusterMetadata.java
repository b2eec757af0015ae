package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexClient;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The templates, pipelines and stored scripts of a cluster.
 *
 * <p>
 * A <em>path</em> names a template or a pipeline by its kind and its name, such as {@code index_template.logs}. The
 * kinds are {@code index_template}, {@code component_template}, {@code templates} for legacy ones, {@code pipelines}
 * for ingest pipelines, and {@code search_pipelines}.
 */
public record ClusterMetadata(JsonNode metadata) {

    /** The parts of the cluster state that this class needs, as a {@code filter_path}. */
    public static final String FIELDS = "metadata.index_template,metadata.component_template,metadata.templates,"
            + "metadata.ingest,metadata.search_pipeline,metadata.stored_scripts";

    /**
     * The request that reads this metadata. It uses the cluster state API, because no other API lists the stored
     * scripts, and this one needs only the {@code monitor} privilege.
     */
    private static final String PATH = "/_cluster/state/metadata?local=true&filter_path=error," + FIELDS;
    private static final String INGEST = "pipelines";
    private static final String SEARCH = "search_pipelines";
    /** The settings of an index that name a pipeline, with the kind of that pipeline. */
    private static final Map<String, String> PIPELINE_SETTINGS =
            Map.of("default_pipeline", INGEST, "final_pipeline", INGEST, "search.default_pipeline", SEARCH);
    /** The REST endpoint for each kind of definition, including stored scripts and synonym sets. */
    private static final Map<String, String> APIS = Map.of(INGEST, "/_ingest/pipeline/", SEARCH, "/_search/pipeline/",
            "component_template", "/_component_template/", "index_template", "/_index_template/", "templates",
            "/_template/", "scripts", "/_scripts/", "synonyms", "/_synonyms/");

    public static ClusterMetadata read(ClusterClient cluster) throws ClusterException {
        return new ClusterMetadata(cluster.get(PATH).orThrow().path("metadata"));
    }

    public static String kindOf(String path) {
        return path.substring(0, path.indexOf('.'));
    }

    public static String nameOf(String path) {
        return path.substring(path.indexOf('.') + 1);
    }

    public static String urlOf(String path) {
        return APIS.get(kindOf(path)) + IndexClient.encode(nameOf(path));
    }

    public static boolean isPipeline(String path) {
        return PIPELINE_SETTINGS.containsValue(kindOf(path));
    }

    /**
     * Returns the paths of the pipelines that these settings refer to.
     *
     * @param settings the settings of an index or a template, below {@code index}
     */
    public static Stream<String> findPipelines(JsonNode settings) {
        return IndexSettings.flatten(settings)
                .entrySet()
                .stream()
                .filter(each -> PIPELINE_SETTINGS.containsKey(each.getKey())
                        && !each.getValue().asText().equals("_none"))
                .map(each -> PIPELINE_SETTINGS.get(each.getKey()) + "." + each.getValue().asText());
    }

    JsonNode scripts() {
        var scripts = JsonNodeFactory.instance.objectNode();
        metadata.path("stored_scripts")
                .forEachEntry((id, script) -> scripts.putObject(id)
                        .setAll(((ObjectNode) script.deepCopy()).retain("lang", "source")));
        return scripts;
    }

    /** Returns the template or the pipeline with this path, or a missing node. */
    public JsonNode find(String path) {
        if (!isPipeline(path)) {
            return templates(kindOf(path)).path(nameOf(path));
        }
        return pipelines(kindOf(path)).filter(pipeline -> pipeline.path("id").asText().equals(nameOf(path)))
                .map(pipeline -> pipeline.path("config"))
                .findFirst()
                .orElse(JsonNodeFactory.instance.missingNode());
    }

    /** Returns the paths of all index templates and legacy templates. */
    public Stream<String> listTemplates() {
        return Stream.concat(list("index_template"), list("templates"));
    }

    /** Returns the paths of all ingest pipelines and search pipelines. */
    Stream<String> listPipelines() {
        return Stream.of(INGEST, SEARCH)
                .flatMap(kind -> pipelines(kind).map(pipeline -> kind + "." + pipeline.path("id").asText()));
    }

    private Stream<JsonNode> pipelines(String kind) {
        return metadata.at(kind.equals(INGEST) ? "/ingest/pipeline" : "/search_pipeline/pipeline").valueStream();
    }

    /** Returns the paths of all component templates. */
    public Stream<String> listComponents() {
        return list("component_template");
    }

    /**
     * Returns the patterns of the indices to which a template applies. A component template applies through the
     * templates that use it.
     */
    public List<String> findScope(String path) {
        var patterns = listTemplates().filter(each -> each.equals(path) || findComponents(each).anyMatch(path::equals))
                .flatMap(each -> patternsOf(each).stream())
                .toList();
        return patterns.isEmpty() ? List.of("*") : patterns;
    }

    /** Returns the index patterns of the template with this path. Component templates and pipelines have none. */
    public List<String> patternsOf(String path) {
        return find(path).path("index_patterns").valueStream().map(JsonNode::asText).toList();
    }

    /**
     * Returns the paths of the templates that would apply to an index with this name. Templates with a reserved name
     * are ignored.
     */
    public Stream<String> findTemplates(String index) {
        return matching("index_template", index)
                .max(Comparator.comparingLong(path -> find(path).path("priority").asLong()))
                .map(chosen -> Stream.concat(Stream.of(chosen), findComponents(chosen)))
                .orElseGet(() -> matching("templates", index));
    }

    /**
     * Returns these paths together with all component templates and pipelines that they use, directly or indirectly.
     * Each path comes after its dependencies.
     */
    public Set<String> withDependencies(Stream<String> paths) {
        var sorted = new LinkedHashSet<String>();
        var visited = new HashSet<String>();
        paths.forEach(path -> addWithDependencies(path, visited, sorted));
        return sorted;
    }

    private void addWithDependencies(String path, Set<String> visited, Set<String> sorted) {
        if (visited.add(path)) {
            findUsed(path).forEach(used -> addWithDependencies(used, visited, sorted));
            sorted.add(path);
        }
    }

    private Stream<String> findUsed(String path) {
        var definition = find(path);
        if (isPipeline(path)) {
            return definition.findValues("pipeline")
                    .stream()
                    .filter(call -> call.has("name"))
                    .map(call -> INGEST + "." + call.path("name").asText());
        }
        return Stream.concat(findComponents(path), findPipelines(Canonical.content(definition).at("/settings/index")));
    }

    private Stream<String> findComponents(String path) {
        return find(path).path("composed_of").valueStream().map(part -> "component_template." + part.asText());
    }

    private Stream<String> matching(String kind, String index) {
        return list(kind).filter(path -> !ReservedNames.contains(nameOf(path))
                && patternsOf(path).stream().anyMatch(pattern -> IndexPattern.matches(pattern, index)));
    }

    private Stream<String> list(String kind) {
        return templates(kind).propertyStream().map(template -> kind + "." + template.getKey());
    }

    private JsonNode templates(String kind) {
        return kind.equals("templates") ? metadata.path(kind) : metadata.path(kind).path(kind);
    }
}
