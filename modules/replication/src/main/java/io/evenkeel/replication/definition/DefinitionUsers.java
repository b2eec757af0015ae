package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what uses a definition in the target. It reads the settings of all indices at most once. Not thread-safe. */
final class DefinitionUsers {

    private final Clusters clusters;
    private final Selection selection;
    private final Templates templates;
    private @Nullable Map<String, List<String>> namedByIndex;

    DefinitionUsers(Clusters clusters, Selection selection, Templates templates) {
        this.clusters = clusters;
        this.selection = selection;
        this.templates = templates;
    }

    /**
     * Returns an index or a template outside the selection that uses this definition. Two services often share a
     * pipeline, so for a shared definition, other copies from the same source do not count.
     *
     * @param indices the selected indices that have a copy
     */
    Optional<String> findOutsider(String path, Collection<String> indices, Registry registry) throws ClusterException {
        var target = templates.target();
        String source = templates.source().clusterUuid();
        boolean isShared = !ClusterMetadata.isTemplate(path);
        var others = new TreeMap<String, List<String>>();
        target.listTemplates()
                .filter(each -> !templates.isInside(target, each)
                        && !(isShared && source.equals(registry.findSource(each))))
                .forEach(each -> others.put(each, List.of(each)));
        if (isShared) {
            readNamedByIndex().forEach((index, named) -> {
                var link = registry.links().get(index);
                boolean isCopy = link != null && link.sourceCluster().equals(source);
                if (!isCopy && !indices.contains(index) && !selection.selects(index)
                        && !index.startsWith(RetiredCopy.PREFIX)) {
                    others.put(index, named);
                }
            });
        }
        return others.entrySet()
                .stream()
                .filter(other -> target.withDependencies(other.getValue().stream()).contains(path))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns whether any index, template or pipeline uses this script or pipeline.
     *
     * @param deleted the definitions that the target no longer has
     */
    boolean isUsed(String path, Collection<String> deleted) throws ClusterException {
        var target = templates.target();
        var users = Stream.concat(target.listTemplates(), target.listScriptsAndPipelines())
                .filter(each -> !each.equals(path) && !deleted.contains(each));
        return target.withDependencies(Stream.concat(users, readNamedByIndex().values().stream().flatMap(List::stream)))
                .contains(path);
    }

    private Map<String, List<String>> readNamedByIndex() throws ClusterException {
        if (namedByIndex == null) {
            namedByIndex = clusters.target().state().readNamed(List.of("*"));
        }
        return namedByIndex;
    }
}
