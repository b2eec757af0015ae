package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the index metadata ({@link Catalog}) of both clusters and the {@link Registry} at the start of a poll. What it
 * reads can name further indices, for example through an alias, so it repeats the reads until the catalogs cover every
 * index that {@link IndexRules} needs. Not thread-safe.
 */
public final class CatalogReader {

    private final Clusters clusters;
    private final Selection selection;
    private final Set<String> extra;
    private Set<String> names;
    private Registry last = Registry.EMPTY;
    private Set<String> selected = Set.of();

    /** @param extra additional index names to read, even if they are not selected */
    public CatalogReader(Clusters clusters, Selection selection, Set<String> extra) {
        this.extra = extra;
        this.clusters = clusters;
        this.selection = selection;
        names = selection.covering(Stream.empty());
    }

    public IndexRules read() throws ClusterException {
        while (true) {
            var source = clusters.source().readCatalog(names);
            var target = clusters.target().readCatalog(names);
            if (source.clusterUuid().equals(target.clusterUuid())) {
                throw FailureCode.SAME_CLUSTER.exception("both URLs lead to the same cluster, " + source.clusterUuid());
            }
            var registry = clusters.store().readRegistry();
            var rules = new IndexRules(selection, source, target, registry, selected);
            var needed = selection.covering(findNeeded(rules));
            boolean isTooOld = lacksNewCopy(target, registry);
            last = registry;
            if (needed.equals(names) && !isTooOld) {
                selected = rules.names();
                return rules;
            }
            names = needed;
        }
    }

    /**
     * Returns whether the registry lists a new copy that the catalog lacks. A copy that was created after the catalog
     * was read would otherwise look deleted.
     */
    private boolean lacksNewCopy(Catalog target, Registry registry) {
        return registry.links()
                .entrySet()
                .stream()
                .filter(link -> link.getValue().targetUuid() != null
                        && !link.getValue().equals(last.links().get(link.getKey())))
                .anyMatch(link -> selection.claims(link.getKey(), link.getValue())
                        && target.find(link.getKey(), link.getValue().targetUuid()) == null);
    }

    /**
     * Returns the index names that must be read although the selected patterns may not match them: indices that only an
     * alias or the registry refers to, the other indices of their aliases, and retired copies with their aliases.
     */
    private Stream<String> findNeeded(IndexRules rules) {
        var registry = rules.registry();
        var withAliases = rules.names()
                .stream()
                .flatMap(name -> Stream.of(rules.source(), rules.target())
                        .flatMap(catalog -> Stream.ofNullable(catalog.indices().get(name))))
                .flatMap(IndexMetadata::names);
        var linked = registry.links()
                .entrySet()
                .stream()
                .filter(link -> selection.claims(link.getKey(), link.getValue()))
                .map(Map.Entry::getKey);
        var stored = Stream
                .of(extra.stream(), linked, registry.retired().stream().map(RetiredCopy::name),
                        registry.retired().stream().flatMap(RetiredCopy::aliases))
                .flatMap(each -> each)
                .filter(Selection::isIndexName);
        var retired = Stream.of(RetiredCopy.PREFIX + "*").filter(_ -> !registry.retired().isEmpty());
        return Stream.of(withAliases, stored, retired).flatMap(each -> each);
    }
}
