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
 * Templates and pipelines are shared by a whole cluster, so these rules keep other indices of the target unaffected:
 * <ul>
 * <li>A template is copied only if all of its patterns are inside the selection.
 * <li>A definition is replaced only if replication wrote it, and no index or template outside the selection uses it.
 * <li>A template that the source has deleted is deleted only if replication wrote it, and it is unchanged.
 * </ul>
 */
public final class TemplateCopy {

    /**
     * Date fields of a template or pipeline that are removed before it is copied, because the engine sets them itself
     * and rejects them in a request.
     */
    private static final List<String> DATES =
            List.of("created_date", "created_date_millis", "modified_date", "modified_date_millis");

    /**
     * The outcome of one run. Each template or pipeline is identified by its kind and name, such as
     * {@code index_template.shop}.
     *
     * @param copied the templates and pipelines that were copied
     * @param deleted the templates that were deleted, because the source has deleted them
     * @param current the templates and pipelines that are now equal in both clusters, including their dependencies
     * @param problems why some definitions could not be copied, and what to do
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
        source = clusters.source().state().readTemplates();
        target = clusters.target().state().readTemplates();
    }

    /**
     * Copies new and changed definitions, and deletes obsolete templates.
     *
     * @param indices the indices that have a copy. If there is none, the URLs may be swapped, so nothing is copied
     * @param hasSourceLostData whether the source was restored or replaced. Nothing is deleted then, because the target
     *     may have the only copy of a template
     */
    public Result copy(Collection<String> indices, boolean hasSourceLostData, boolean isDryRun)
            throws ClusterException {
        if (indices.isEmpty()) {
            return result;
        }
        // Delete first, because the target rejects a new template with the same patterns and priority as an old one.
        if (!hasSourceLostData) {
            var ofOtherSources = findTemplatesOfOtherSources(indices);
            deleteOrphans(target.listTemplates().filter(path -> !ofOtherSources.contains(path)), isDryRun);
        }
        // Also copy the templates that match a selected pattern, or whose own patterns are all inside the selection,
        // because they apply to future indices.
        var applied = Stream.concat(indices.stream(), selection.patterns().stream()).flatMap(source::findTemplates);
        var templates = Stream.concat(applied, source.listTemplates().filter(path -> isInside(source, path)))
                .distinct()
                .filter(this::isCopyable)
                .toList();
        var pipelines = clusters.source().state().readPipelines(indices).values().stream().flatMap(List::stream);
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
        deleteComponents(isDryRun);
        return result;
    }

    /** Returns the templates of the target that apply to a copy from another source than that of these indices. */
    private Set<String> findTemplatesOfOtherSources(Collection<String> indices) throws ClusterException {
        var links = clusters.store().readRegistry().links();
        var ownSources = new HashSet<String>();
        links.forEach((name, link) -> {
            if (indices.contains(name)) {
                ownSources.add(link.sourceCluster());
            }
        });
        var templates = new HashSet<String>();
        links.forEach((name, link) -> {
            if (!ownSources.contains(link.sourceCluster())) {
                target.findTemplates(name).forEach(templates::add);
            }
        });
        return templates;
    }

    /**
     * Deletes the component templates that only the templates used which this run has deleted. Any other component
     * stays, because it has no patterns that would show whether it belongs to this selection.
     */
    private void deleteComponents(boolean isDryRun) throws ClusterException {
        var released = target.withDependencies(List.copyOf(result.deleted()).stream());
        var used = target.withDependencies(target.listTemplates().filter(path -> !result.deleted().contains(path)));
        deleteOrphans(target.listComponents().filter(path -> released.contains(path) && !used.contains(path)),
                isDryRun);
    }

    private void deleteOrphans(Stream<String> paths, boolean isDryRun) throws ClusterException {
        var registry = clusters.store().readRegistry();
        for (String path : paths.filter(each -> isOrphan(each, registry) && isUnchanged(each, registry)).toList()) {
            if (!isDryRun) {
                var response = clusters.target().client().send("DELETE", ClusterMetadata.urlOf(path), "");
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

    /**
     * Returns whether the template is still as replication wrote it. The digest covers only what replication writes, so
     * settings that an operator has added need a separate check.
     */
    private boolean isUnchanged(String path, Registry registry) {
        var own = clusters.target().ownSettings().find(target.findScope(path));
        return registry.hasWritten(path, digest(path, findInTarget(path))) && content(findInTarget(path)).settings()
                .keySet()
                .stream()
                .allMatch(name -> IndexSettings.isCopied(name) || own.containsKey(name));
    }

    /**
     * Returns whether a template may be copied. Built-in and reserved templates may not, and neither may templates that
     * would bring along something that replication does not support, such as a lifecycle policy or a data stream.
     */
    private boolean isCopyable(String template) {
        return !source.patternsOf(template).isEmpty() && !Canonical.isBuiltIn(source.find(template))
                && !ReservedNames.contains(ClusterMetadata.nameOf(template))
                && source.withDependencies(Stream.of(template))
                        .stream()
                        .map(source::find)
                        .noneMatch(part -> part.has("data_stream") || content(part).findRefusal().isPresent());
    }

    /**
     * Returns a warning for each template that the source has deleted, but that {@link #copy} has left in the target.
     */
    public List<String> findOrphans(Registry registry) {
        return target.listTemplates()
                .filter(path -> isOrphan(path, registry) && !isUnchanged(path, registry))
                .map(path -> "the source has deleted " + path
                        + ", but its copy was changed in the target, and so still applies. Delete it there")
                .toList();
    }

    private boolean isInside(ClusterMetadata cluster, String path) {
        return cluster.patternsOf(path).stream().allMatch(selection::coversTemplate);
    }

    /**
     * Reports a template that is not copied because it also applies to indices outside the selection.
     *
     * @param handled the paths that are already copied or reported elsewhere
     */
    private void reportOutside(String template, Set<String> handled) {
        var differing = source.withDependencies(Stream.of(template))
                .stream()
                .filter(path -> !handled.contains(path) && differs(path, findWanted(path)))
                .toList();
        var outside =
                source.patternsOf(template).stream().filter(pattern -> !selection.coversTemplate(pattern)).toList();
        if (!differing.isEmpty()) {
            result.problems()
                    .add(template + " is not copied, because it also applies to indices outside the selection: "
                            + String.join(", ", outside) + ". Create or update " + String.join(", ", differing)
                            + " in the target yourself, now and after each change. Or select those indices too");
        }
    }

    private boolean differs(String path, JsonNode wanted) {
        var actual = findInTarget(path);
        // Each engine installs its own version of a built-in template or pipeline, so differences are ignored. The
        // target must have some version of it, though, or the copied indices and templates cannot work.
        boolean isBuiltIn = Canonical.isBuiltIn(wanted) && !actual.isMissingNode();
        return !wanted.isMissingNode() && !isBuiltIn && !ReservedNames.contains(ClusterMetadata.nameOf(path))
                && (actual.isMissingNode() || digest(path, actual) != digest(path, wanted));
    }

    private void copy(String path, Collection<String> indices, boolean isDryRun) throws ClusterException {
        var wanted = findWanted(path);
        var actual = findInTarget(path);
        if (differs(path, wanted) || lacksOwnSettings(path, wanted)) {
            var digests = new ArrayList<Long>();
            if (!actual.isMissingNode()) {
                digests.add(digest(path, actual));
                requireOwn(path, digests.getFirst());
            }
            if (!wanted.isMissingNode()) {
                digests.add(digest(path, wanted));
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

    /**
     * Returns whether a template that replication wrote lacks a per-cluster setting of the target. This needs a
     * separate check, because the digest does not cover settings such as the number of replicas. A template that
     * replication did not write is allowed to lack them.
     */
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

    /**
     * Throws if an index or a template of the target that is outside the selection uses this template or pipeline. A
     * missing pipeline may always be created, because two replications can need the same one.
     */
    private void requireNoOtherUser(String path, Collection<String> indices) throws ClusterException {
        boolean isPipeline = ClusterMetadata.isPipeline(path);
        if (isPipeline && target.find(path).isMissingNode()) {
            return;
        }
        var others = new TreeMap<String, List<String>>();
        target.listTemplates().filter(each -> !isInside(target, each)).forEach(each -> others.put(each, List.of(each)));
        if (isPipeline) {
            for (var pipelines : clusters.target().state().readPipelines(List.of("*")).entrySet()) {
                String index = pipelines.getKey();
                if (!indices.contains(index) && !selection.selects(index) && !index.startsWith(RetiredCopy.PREFIX)) {
                    others.put(index, pipelines.getValue());
                }
            }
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
        clusters.target().client().send("PUT", ClusterMetadata.urlOf(path), request.toString()).orThrow();
    }

    private JsonNode findInTarget(String path) {
        return Sources.asTree(target.find(path));
    }

    /** Returns the definition of the source, with the per-cluster settings of the target applied. */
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

    /**
     * Returns the per-cluster settings for a template. An index can have several templates, so a setting applies only
     * if this template has it in one of the clusters.
     */
    private Map<String, String> findOwnOfTarget(String path) {
        var own = clusters.target().ownSettings().find(source.findScope(path));
        own.keySet()
                .removeIf(name -> Stream.of(source, target)
                        .noneMatch(cluster -> content(cluster.find(path)).settings().containsKey(name)));
        return own;
    }

    /** Returns a digest of a template or pipeline that covers only the parts that {@link #put} writes. */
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
