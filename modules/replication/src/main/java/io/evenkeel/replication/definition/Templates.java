package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@link DefinitionCopy} needs to know about templates: which ones belong to the selection, and which of their
 * settings the target gets. No I/O.
 */
record Templates(Clusters clusters, Selection selection, ClusterMetadata source, ClusterMetadata target) {

    /** Returns the templates of the source that apply to these indices or to future ones, and to no others. */
    Stream<String> findInside(Collection<String> indices) {
        return findApplying(indices).filter(path -> isInside(source, path));
    }

    /**
     * Also finds the templates that match a selected pattern, or whose own patterns are all inside the selection,
     * because they apply to future indices.
     */
    private Stream<String> findApplying(Collection<String> indices) {
        var applied = Stream.concat(indices.stream(), selection.patterns().stream()).flatMap(source::findTemplates);
        return Stream.concat(applied, source.listTemplates().filter(path -> isInside(source, path)))
                .distinct()
                .filter(this::isCopyable);
    }

    boolean isOrphan(String path, Registry registry) {
        return registry.definitions().containsKey(path) && source.find(path).isMissingNode() && isInside(target, path);
    }

    /**
     * Returns whether the template is still as replication wrote it. The digest covers only what replication writes, so
     * settings that an operator has added need a separate check.
     */
    boolean isUnchanged(String path, Registry registry) {
        var own = clusters.target().ownSettings().find(target.findScope(path));
        return registry.hasWritten(path, digest(findInTarget(path))) && content(findInTarget(path)).settings()
                .keySet()
                .stream()
                .allMatch(name -> IndexSettings.isCopied(name) || Lifecycle.isSetting(name) || own.containsKey(name));
    }

    /**
     * Returns whether a template may be copied. Built-in and reserved templates may not, and neither may the templates
     * of indices that replication refuses, such as the data streams of Elasticsearch. Only OpenSearch names their
     * timestamp field.
     */
    private boolean isCopyable(String template) {
        return !source.patternsOf(template).isEmpty() && !Canonical.isBuiltIn(source.find(template))
                && !ReservedNames.contains(ClusterMetadata.nameOf(template))
                && source.withDependencies(Stream.of(template))
                        .stream()
                        .map(source::find)
                        .noneMatch(part -> (part.has("data_stream") && !part.path("data_stream").has("timestamp_field"))
                                || content(part).findRefusal().isPresent());
    }

    /** Returns a warning for each template that the source has deleted, but that stays in the target. */
    List<String> describeChangedOrphans(Registry registry) {
        return target.listTemplates()
                .filter(path -> isOrphan(path, registry) && !isUnchanged(path, registry))
                .map(path -> "the source has deleted " + path
                        + ", but its copy was changed in the target, and so still applies. Delete it there")
                .toList();
    }

    boolean isInside(ClusterMetadata cluster, String path) {
        return cluster.patternsOf(path).stream().allMatch(selection::coversTemplate);
    }

    /**
     * Reports the templates that are not copied because they also apply to indices outside the selection.
     *
     * @param handled the paths that are already copied or reported elsewhere
     */
    List<String> describeOutside(Collection<String> indices, Set<String> handled) {
        var problems = new ArrayList<String>();
        for (String template : findApplying(indices).filter(path -> !handled.contains(path)).toList()) {
            var differing = source.withDependencies(Stream.of(template))
                    .stream()
                    .filter(path -> ClusterMetadata.isTemplate(path) && !handled.contains(path) && differs(path))
                    .toList();
            var outside =
                    source.patternsOf(template).stream().filter(pattern -> !selection.coversTemplate(pattern)).toList();
            if (!differing.isEmpty()) {
                problems.add(template + " is not copied, because it also applies to indices outside the selection: "
                        + String.join(", ", outside) + ". Create or update " + String.join(", ", differing)
                        + " in the target yourself, now and after each change. Or select those indices too");
            }
        }
        return problems;
    }

    private boolean differs(String path) {
        var wanted = findWanted(path);
        var actual = findInTarget(path);
        // Each engine installs its own version of a built-in template, so differences are ignored. The target must have
        // some version of it, though, or the templates that use it cannot work.
        boolean isBuiltIn = Canonical.isBuiltIn(wanted) && !actual.isMissingNode();
        return !wanted.isMissingNode() && !isBuiltIn && !ReservedNames.contains(ClusterMetadata.nameOf(path))
                && (actual.isMissingNode() || digest(actual) != digest(wanted));
    }

    /** Reports the settings of a template that the target lacks, because replication does not know them. */
    Optional<String> describeUnknownSettings(String path) {
        var unknown = content(findWanted(path)).findUnknownSettings(content(findInTarget(path)));
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(path + " has settings that replication does not know, and so does not copy: "
                + String.join(", ", unknown) + ". Add them to the template in the target");
    }

    /**
     * Returns whether a template that replication wrote lacks a per-cluster setting of the target. This needs a
     * separate check, because the digest does not cover settings such as the number of replicas. A template that
     * replication did not write is allowed to lack them.
     */
    boolean lacksOwnSettings(String path, Registry registry) {
        var settings = content(findWanted(path)).settings();
        var actual = findInTarget(path);
        return findOwnOfTarget(path).keySet()
                .stream()
                .anyMatch(name -> !Objects.equals(settings.get(name), content(actual).settings().get(name)))
                && registry.hasWritten(path, digest(actual));
    }

    /** Returns the body of the request that writes the template into the target. */
    JsonNode toRequest(String path) {
        var request = (ObjectNode) findWanted(path);
        if (ClusterMetadata.kindOf(path).equals("templates") || request.has("template")) {
            var body = request.has("template") ? request.withObjectProperty("template") : request;
            var content = content(findWanted(path));
            var own = new HashSet<>(content.own());
            own.addAll(findOwnOfTarget(path).keySet());
            body.setAll(new Definition(content.tree(), content.mapping(), own).toRequest());
            body.set("aliases", Canonical.aliases(body.path("aliases")));
        }
        return request;
    }

    private JsonNode findInTarget(String path) {
        return Sources.asTree(target.find(path));
    }

    /** Returns the definition of the source, with the per-cluster settings of the target applied. */
    JsonNode findWanted(String path) {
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

    /** Returns a digest of a template that covers only the parts that {@link #toRequest} writes. */
    static long digest(JsonNode template) {
        return Canonical.digest(Canonical.template(template).set("settings", content(template).copiedSettings()));
    }

    /** Unlike a copy, a template keeps its lifecycle settings. It applies only while its cluster is active. */
    private static Definition content(JsonNode template) {
        var content = Definition.of(Canonical.content(template));
        return new Definition(content.tree(), content.mapping(),
                content.settings().keySet().stream().filter(Lifecycle::isSetting).collect(Collectors.toSet()));
    }
}
