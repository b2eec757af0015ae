package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.BackingIndex;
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
 * A <em>path</em> names a definition by its kind and its name, such as {@code index_template.logs}. The kinds of
 * template are {@code index_template}, {@code component_template}, and {@code templates} for legacy ones. The other
 * kinds are <em>shared definitions</em>, which any index or request can name: {@code pipelines} for ingest pipelines,
 * {@code search_pipelines}, {@code scripts} and {@code synonyms}.
 */
public record ClusterMetadata(JsonNode metadata) {

    /** The parts of the cluster state that this class needs, as a {@code filter_path}. */
    public static final String FIELDS = "metadata.index_template,metadata.component_template,metadata.templates,"
            + "metadata.ingest,metadata.search_pipeline,metadata.stored_scripts,metadata.cluster_uuid";

    /**
     * The request that reads this metadata. It uses the cluster state API, because no other API lists the stored
     * scripts, and this one needs only the {@code monitor} privilege.
     */
    private static final String PATH = "/_cluster/state/metadata?local=true&filter_path=error," + FIELDS;
    private static final String INGEST = "pipelines";
    private static final String SEARCH = "search_pipelines";
    private static final String SCRIPTS = "scripts";
    /** The settings of an index that name a pipeline, with the kind of that pipeline. */
    private static final Map<String, String> PIPELINE_SETTINGS =
            Map.of("default_pipeline", INGEST, "final_pipeline", INGEST, "search.default_pipeline", SEARCH);
    /** The REST endpoint for each kind of definition, including stored scripts and synonym sets. */
    private static final Map<String, String> APIS = Map.of(INGEST, "/_ingest/pipeline/", SEARCH, "/_search/pipeline/",
            "component_template", "/_component_template/", "index_template", "/_index_template/", "templates",
            "/_template/", SCRIPTS, "/_scripts/", SynonymSets.KIND, "/_synonyms/");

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
        return APIS.get(kindOf(path)) + UrlText.encode(nameOf(path));
    }

    public static boolean isPipeline(String path) {
        return PIPELINE_SETTINGS.containsValue(kindOf(path));
    }

    public static boolean isScript(String path) {
        return kindOf(path).equals(SCRIPTS);
    }

    public static boolean isTemplate(String path) {
        return !isPipeline(path) && !isScript(path) && !SynonymSets.isSet(path);
    }

    public String clusterUuid() {
        return metadata.path("cluster_uuid").asText();
    }

    /**
     * Returns the paths of the pipelines and synonym sets that these settings refer to.
     *
     * @param settings the settings of an index or a template, below {@code index}
     */
    public static Stream<String> findNamed(JsonNode settings) {
        return Stream.concat(findPipelines(settings), SynonymSets.findNamed(settings));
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

    /**
     * Returns the definition with this path, or a missing node. It reads a synonym set from the cluster, because the
     * metadata has none.
     */
    public JsonNode findOrRead(String path, ClusterClient cluster) throws ClusterException {
        return SynonymSets.isSet(path) ? SynonymSets.read(cluster, path) : find(path);
    }

    /** Returns the template, pipeline or stored script with this path, or a missing node. */
    public JsonNode find(String path) {
        if (isScript(path)) {
            return metadata.path("stored_scripts").path(nameOf(path));
        }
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

    /**
     * Returns the paths of the stored scripts and pipelines that an application may name in a request. Those with a
     * reserved name, and those that the engine or Fleet installs in each cluster, are left out. Scripts come first,
     * because a cluster rejects a pipeline whose stored script it lacks.
     */
    public Stream<String> listScriptsAndPipelines() {
        var scripts = metadata.path("stored_scripts").propertyStream().map(script -> SCRIPTS + "." + script.getKey());
        var pipelines = Stream.of(INGEST, SEARCH)
                .flatMap(kind -> pipelines(kind).filter(pipeline -> !isInstalled(pipeline))
                        .map(pipeline -> kind + "." + pipeline.path("id").asText()));
        return Stream.concat(scripts.sorted(), pipelines.sorted())
                .filter(path -> !ReservedNames.contains(nameOf(path)));
    }

    /** Elasticsearch 7 does not label its pipelines for monitoring. */
    private static boolean isInstalled(JsonNode pipeline) {
        var config = pipeline.path("config");
        return Canonical.isOfTheEngine(config) || config.at("/_meta/managed_by").asText().equals("fleet")
                || pipeline.path("id").asText().startsWith("xpack_monitoring_");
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
    public Stream<String> findTemplates(String name) {
        String index = BackingIndex.streamOrIndex(name);
        return matching("index_template", index)
                .max(Comparator.comparingLong(path -> find(path).path("priority").asLong()))
                .map(chosen -> Stream.concat(Stream.of(chosen), findComponents(chosen)))
                .orElseGet(() -> matching("templates", index));
    }

    /**
     * Returns these paths together with all definitions that they use, directly or indirectly. Each path comes after
     * its dependencies.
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
            return Stream
                    .of(findCalls(definition, "script", "id", SCRIPTS), findCalls(definition, "if", "id", SCRIPTS),
                            findCalls(definition, "pipeline", "name", INGEST))
                    .flatMap(calls -> calls);
        }
        return Stream.concat(findComponents(path), findNamed(Canonical.content(definition).at("/settings/index")));
    }

    /** Returns the paths of the definitions that a pipeline calls, as in {@code {"script": {"id": "rank"}}}. */
    private static Stream<String> findCalls(JsonNode pipeline, String key, String nameKey, String kind) {
        return pipeline.findValues(key)
                .stream()
                .filter(call -> call.has(nameKey))
                .map(call -> kind + "." + call.path(nameKey).asText());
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
