package io.evenkeel.replication.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies the templates and the ingest pipelines of some indices. It replaces only what it has written itself. For one
 * use.
 */
public final class TemplateCopy {

    private static final String PIPELINE = "pipelines.";
    /** By the first part of a path of {@link ClusterMetadata}. */
    private static final Map<String, String> APIS = Map.of("pipelines", "/_ingest/pipeline", "component_template",
            "/_component_template", "index_template", "/_index_template", "templates", "/_template");
    /** The engine sets them, and refuses them in a request. */
    private static final List<String> DATES =
            List.of("created_date", "created_date_millis", "modified_date", "modified_date_millis");

    /**
     * @param copied the paths, such as {@code index_template.shop}
     * @param problems why some could not be copied
     */
    public record Result(List<String> copied, List<String> problems) {}

    private final Clusters clusters;
    private final ClusterMetadata source;
    private final ClusterMetadata target;
    /** Each after those that it needs. */
    private final Set<String> paths = new LinkedHashSet<>();
    private final Set<String> visited = new HashSet<>();

    public TemplateCopy(Clusters clusters) throws ClusterException {
        this.clusters = clusters;
        source = ClusterMetadata.read(clusters.source().client());
        target = ClusterMetadata.read(clusters.target().client());
    }

    /** @param patterns for the templates of future indices */
    public Result copy(Collection<String> indices, Collection<String> patterns, boolean isDryRun)
            throws ClusterException {
        clusters.source().readDefaultPipelines(indices).forEach(this::addPipeline);
        Stream.concat(indices.stream(), patterns.stream()).forEach(this::addTemplates);
        var result = new Result(new ArrayList<>(), new ArrayList<>());
        for (String path : paths) {
            try {
                if (copy(path, isDryRun)) {
                    result.copied().add(path);
                }
            } catch (ClusterException failed) {
                if (Failure.of(failed).effect() == Effect.RETRY) {
                    throw failed;
                }
                result.problems().add(path + " is not copied: " + failed.getMessage());
            }
        }
        return result;
    }

    private void addTemplates(String index) {
        var found = source.findTemplates(index).toList();
        // Templates for logs would bring their lifecycle and their data stream, which replication leaves out.
        if (found.stream()
                .noneMatch(path -> source.template(path).has("data_stream")
                        || content(source.template(path)).findRefusal().isPresent())) {
            for (String path : found.reversed()) {
                Optional.ofNullable(content(source.template(path)).settings().get("default_pipeline"))
                        .ifPresent(id -> addPipeline(id.asText()));
                paths.add(path);
            }
        }
    }

    private void addPipeline(String id) {
        if (visited.add(id)) {
            source.findCalls(id).forEach(this::addPipeline);
            paths.add(PIPELINE + id);
        }
    }

    /** Returns false if there is nothing to do. */
    private boolean copy(String path, boolean isDryRun) throws ClusterException {
        var wanted = find(source, path);
        var actual = find(target, path);
        if (wanted.isMissingNode() || Canonical.isBuiltIn(wanted)) {
            return false;
        }
        long digest = digest(path, wanted);
        var digests = actual.isMissingNode() ? List.of(digest) : List.of(digest(path, actual), digest);
        if (digests.size() == 2 && digests.getFirst() == digest) {
            return false;
        }
        if (digests.size() == 2 && !clusters.store()
                .readRegistry()
                .definitions()
                .getOrDefault(path, List.of())
                .contains(digests.getFirst())) {
            throw FailureCode.BLOCKED.exception(
                    "the target has its own, which differs. Change it there, or delete it there to get the copy");
        }
        if (!isDryRun) {
            clusters.store().update(registry -> registry.withDefinition(path, digests));
            int dot = path.indexOf('.');
            clusters.target()
                    .client()
                    .send("PUT", APIS.get(path.substring(0, dot)) + Cluster.path(path.substring(dot + 1)),
                            request(path, wanted).toString())
                    .orThrow();
        }
        return true;
    }

    private static JsonNode find(ClusterMetadata cluster, String path) {
        return Sources.asTree(path.startsWith(PIPELINE)
                ? cluster.pipeline(path.substring(PIPELINE.length()))
                : cluster.template(path));
    }

    private static long digest(String path, JsonNode definition) {
        var canonical = path.startsWith(PIPELINE)
                ? Canonical.pipeline(definition)
                : Canonical.template(definition).set("copied", content(definition).copiedSettings());
        return Digester.PLAIN.digest(canonical.toString().getBytes(UTF_8)).digest();
    }

    private static ObjectNode request(String path, JsonNode definition) {
        var request = ((ObjectNode) definition.deepCopy()).remove(DATES);
        if (!path.startsWith(PIPELINE) && (path.startsWith("templates.") || request.has("template"))) {
            var body = request.has("template") ? request.withObjectProperty("template") : request;
            var content = content(definition);
            body.set("settings", content.copiedSettings());
            body.set("mappings", content.mapping().isObject() ? content.mapping() : body.objectNode());
        }
        return request;
    }

    private static Definition content(JsonNode template) {
        return Definition.of(template.has("template") ? template.path("template") : template);
    }
}
