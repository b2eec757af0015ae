package io.evenkeel.replication.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Copies the templates and pipelines of the selected indices. Not reusable: create an instance for each run.
 *
 * <p>
 * Templates and pipelines are shared by a whole cluster, so it takes care that no other index of the target is
 * affected. It copies a template only if all its patterns are inside the selection. It replaces only what it has
 * written itself, and nothing that indices or templates outside the selection use. It deletes a template that the
 * source has deleted only if it has written it, and if it is unchanged.
 */
public final class TemplateCopy {

    /** By the kind of a path of {@link ClusterMetadata}. */
    private static final Map<String, String> APIS =
            Map.of("pipelines", "/_ingest/pipeline", "search_pipelines", "/_search/pipeline", "component_template",
                    "/_component_template", "index_template", "/_index_template", "templates", "/_template");
    /** The engine sets them, and refuses them in a request. */
    private static final List<String> DATES =
            List.of("created_date", "created_date_millis", "modified_date", "modified_date_millis");

    /**
     * @param copied the paths, such as {@code index_template.shop}
     * @param deleted the paths of the templates that it has deleted, because the source has
     * @param current the paths that the target now has as the source has them, with all that they use
     * @param problems why some could not be copied, and what to do
     */
    public record Result(List<String> copied, List<String> deleted, Set<String> current, List<String> problems) {}

    private final Clusters clusters;
    private final Selection selection;
    private final ClusterMetadata source;
    private final ClusterMetadata target;
    private final Result result = new Result(new ArrayList<>(), new ArrayList<>(), new HashSet<>(), new ArrayList<>());

    public TemplateCopy(Clusters clusters, Selection selection) throws ClusterException {
        this.clusters = clusters;
        this.selection = selection;
        source = clusters.source().readTemplates();
        target = clusters.target().readTemplates();
    }

    /**
     * @param indices those that have a copy. Without any, the URLs may be swapped, so it copies nothing
     * @param hasSourceLostData whether it was restored or replaced. The target may then have the only copy of a
     *     template
     */
    public Result copy(Collection<String> indices, boolean hasSourceLostData, boolean isDryRun)
            throws ClusterException {
        if (indices.isEmpty()) {
            return result;
        }
        // First, because the target refuses a new template that has the patterns and the priority of an old one.
        deleteOrphans(target.listTemplates().filter(_ -> !hasSourceLostData), isDryRun);
        // The patterns and the templates inside them stand for future indices.
        var applied = Stream.concat(indices.stream(), selection.patterns().stream()).flatMap(source::findTemplates);
        var templates = Stream.concat(applied, source.listTemplates().filter(path -> isInside(source, path)))
                .distinct()
                .filter(this::isCopyable)
                .toList();
        var pipelines = clusters.source().readPipelines(indices).values().stream().flatMap(List::stream);
        var paths = source
                .withDependencies(Stream.concat(pipelines, templates.stream().filter(path -> isInside(source, path))));
        var failed = new HashSet<String>();
        for (String path : paths) {
            try {
                copy(path, indices, isDryRun);
            } catch (ClusterException refused) {
                if (Failure.of(refused).effect() == Effect.RETRY) {
                    throw refused;
                }
                failed.add(path);
                result.problems().add(path + " is not copied: " + refused.getMessage());
            }
            if (Collections.disjoint(source.withDependencies(Stream.of(path)), failed)) {
                result.current().add(path);
            }
        }
        templates.stream().filter(path -> !paths.contains(path)).forEach(path -> reportOutside(path, paths));
        var remaining = target.listTemplates().filter(path -> !result.deleted().contains(path));
        var used = target.withDependencies(remaining);
        deleteOrphans(target.listComponents().filter(path -> !hasSourceLostData && !used.contains(path)), isDryRun);
        return result;
    }

    private void deleteOrphans(Stream<String> paths, boolean isDryRun) throws ClusterException {
        var registry = clusters.store().readRegistry();
        for (String path : paths.filter(each -> isOrphan(each, registry) && isUnchanged(each, registry)).toList()) {
            if (!isDryRun) {
                var response = clusters.target().client().send("DELETE", url(path), "");
                if (!response.isSuccess() && response.status() != 404) {
                    result.problems().add(path + " is not deleted: " + response.failure().getMessage());
                    continue;
                }
                clusters.store().update(stored -> stored.withDefinition(path, null));
            }
            result.deleted().add(path);
        }
    }

    private boolean isOrphan(String path, Registry registry) {
        return registry.definitions().containsKey(path) && source.find(path).isMissingNode() && isInside(target, path);
    }

    /** The digest covers only what replication writes, so it misses a setting that an operator has added. */
    private boolean isUnchanged(String path, Registry registry) {
        var own = clusters.target().ownSettings().find(target.findScope(path));
        return registry.hasWritten(path, digest(path, findInTarget(path))) && content(findInTarget(path)).settings()
                .keySet()
                .stream()
                .allMatch(name -> IndexSettings.isCopied(name) || own.containsKey(name));
    }

    /** Templates for logs would bring their lifecycle and their data stream, which replication leaves out. */
    private boolean isCopyable(String template) {
        return !source.patternsOf(template).isEmpty() && !Canonical.isBuiltIn(source.find(template))
                && !ReservedNames.contains(ClusterMetadata.nameOf(template))
                && source.withDependencies(Stream.of(template))
                        .stream()
                        .map(source::find)
                        .noneMatch(part -> part.has("data_stream") || content(part).findRefusal().isPresent());
    }

    /** Names the templates that the source has deleted, and that {@link #copy} has left in the target. */
    public List<String> findOrphans(Registry registry) {
        return target.listTemplates()
                .filter(path -> isOrphan(path, registry) && !isUnchanged(path, registry))
                .map(path -> "the source has deleted " + path
                        + ", but its copy was changed in the target, and so still applies. Delete it there")
                .toList();
    }

    private boolean isInside(ClusterMetadata cluster, String path) {
        return cluster.patternsOf(path).stream().allMatch(selection::includes);
    }

    /** @param handled the paths that are copied or reported anyway */
    private void reportOutside(String template, Set<String> handled) {
        var differing = source.withDependencies(Stream.of(template))
                .stream()
                .filter(path -> !handled.contains(path) && differs(path, findWanted(path)))
                .toList();
        var outside = source.patternsOf(template).stream().filter(pattern -> !selection.includes(pattern)).toList();
        if (!differing.isEmpty()) {
            result.problems()
                    .add(template + " is not copied, because it also applies to indices outside the selection: "
                            + String.join(", ", outside) + ". Create or update " + String.join(", ", differing)
                            + " in the target yourself, now and after each change. Or select those indices too");
        }
    }

    private boolean differs(String path, JsonNode wanted) {
        var actual = findInTarget(path);
        // Each engine installs its own version of a built-in one. But if the target has none, a copy cannot work.
        boolean isBuiltIn = Canonical.isBuiltIn(wanted) && !actual.isMissingNode();
        return !wanted.isMissingNode() && !isBuiltIn && !ReservedNames.contains(ClusterMetadata.nameOf(path))
                && (actual.isMissingNode() || digest(path, actual) != digest(path, wanted));
    }

    private void copy(String path, Collection<String> indices, boolean isDryRun) throws ClusterException {
        var wanted = findWanted(path);
        var actual = findInTarget(path);
        if (differs(path, wanted) || lacksOwnSettings(path, wanted)) {
            var digests = Stream.of(actual, wanted)
                    .filter(definition -> !definition.isMissingNode())
                    .map(definition -> digest(path, definition))
                    .toList();
            if (!actual.isMissingNode()) {
                requireOwn(path, digests.getFirst());
            }
            requireNoOtherUser(path, indices);
            if (!isDryRun) {
                clusters.store().update(registry -> registry.withDefinition(path, digests));
                put(path, wanted);
            }
            result.copied().add(path);
        }
        var unknown = content(wanted).findUnknownSettings(content(actual));
        if (!unknown.isEmpty()) {
            result.problems()
                    .add(path + " has settings that replication does not know, and so does not copy: "
                            + String.join(", ", unknown) + ". Add them to the template in the target");
        }
    }

    /** Own settings such as replicas are no part of the digest. A template of the target's own may lack them. */
    private boolean lacksOwnSettings(String path, JsonNode wanted) throws ClusterException {
        var settings = content(wanted).settings();
        var actual = findInTarget(path);
        return findOwnOfTarget(path).keySet()
                .stream()
                .anyMatch(name -> !Objects.equals(settings.get(name), content(actual).settings().get(name)))
                && clusters.store().readRegistry().hasWritten(path, digest(path, actual));
    }

    private void requireOwn(String path, long digest) throws ClusterException {
        if (!clusters.store().readRegistry().hasWritten(path, digest) || !isInside(target, path)) {
            throw FailureCode.BLOCKED.exception(
                    "the target has its own, which differs. Change it there. If nothing uses it there, you can also delete it to get the copy");
        }
    }

    /** A missing pipeline may be created, because two replications can need the same one. */
    private void requireNoOtherUser(String path, Collection<String> indices) throws ClusterException {
        boolean isPipeline = ClusterMetadata.isPipeline(path);
        if (isPipeline && target.find(path).isMissingNode()) {
            return;
        }
        var others = new TreeMap<String, List<String>>();
        target.listTemplates().filter(each -> !isInside(target, each)).forEach(each -> others.put(each, List.of(each)));
        if (isPipeline) {
            clusters.target().readPipelines(List.of("*")).forEach((index, used) -> {
                if (!indices.contains(index) && !selection.selects(index) && !index.startsWith(RetiredCopy.PREFIX)) {
                    others.put(index, used);
                }
            });
        }
        for (var other : others.entrySet()) {
            if (target.withDependencies(other.getValue().stream()).contains(path)) {
                throw FailureCode.BLOCKED.exception("in the target, " + other.getKey()
                        + " uses it too, and is outside the selection. Make the same change in the target");
            }
        }
    }

    private void put(String path, JsonNode definition) throws ClusterException {
        var request = ((ObjectNode) definition.deepCopy()).remove(DATES);
        if (ClusterMetadata.kindOf(path).equals("templates") || request.has("template")) {
            var body = request.has("template") ? request.withObjectProperty("template") : request;
            var content = content(definition);
            body.set("settings",
                    new Definition(content.tree(), content.mapping(), findOwnOfTarget(path).keySet()).copiedSettings());
            body.set("mappings", content.mapping().isObject() ? content.mapping() : body.objectNode());
            body.set("aliases", Canonical.aliases(body.path("aliases")));
        }
        clusters.target().client().send("PUT", url(path), request.toString()).orThrow();
    }

    private static String url(String path) {
        return APIS.get(ClusterMetadata.kindOf(path)) + Cluster.path(ClusterMetadata.nameOf(path));
    }

    private JsonNode findInTarget(String path) {
        return Sources.asTree(target.find(path));
    }

    /** What the source has, with the own settings of the target. */
    private JsonNode findWanted(String path) {
        JsonNode wanted = Sources.asTree(source.find(path)).deepCopy();
        if (Canonical.content(wanted).path("settings") instanceof ObjectNode settings) {
            var actual = findInTarget(path);
            settings.set("index",
                    content(wanted)
                            .forCopy(clusters.source().ownSettings().find(source.findScope(path)),
                                    findOwnOfTarget(path), actual.isMissingNode() ? null : content(actual))
                            .tree());
        }
        return wanted;
    }

    /** An index can have several templates, so an own setting only applies if this one has it in either cluster. */
    private Map<String, String> findOwnOfTarget(String path) {
        var own = clusters.target().ownSettings().find(source.findScope(path));
        own.keySet()
                .removeIf(name -> Stream.of(source, target)
                        .noneMatch(cluster -> content(cluster.find(path)).settings().containsKey(name)));
        return own;
    }

    /** Covers only what {@link #put} writes. */
    private static long digest(String path, JsonNode definition) {
        var canonical = ClusterMetadata.isPipeline(path)
                ? Canonical.pipeline(definition)
                : Canonical.template(definition).set("settings", content(definition).copiedSettings());
        return Digester.PLAIN.digest(canonical.toString().getBytes(UTF_8)).digest();
    }

    private static Definition content(JsonNode template) {
        return Definition.of(Canonical.content(template));
    }
}
