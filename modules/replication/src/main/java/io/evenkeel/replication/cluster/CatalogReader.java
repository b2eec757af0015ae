package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.List;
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
            var source = clusters.source().state().readCatalog(names);
            var target = clusters.target().state().readCatalog(names);
            if (source.clusterUuid().equals(target.clusterUuid())) {
                throw FailureCode.SAME_CLUSTER.exception("both URLs lead to the same cluster, " + source.clusterUuid());
            }
            var registry = clusters.store().readRegistry();
            var rules = new IndexRules(selection, source, target, registry, selected);
            var needed = selection.covering(findNeeded(rules).stream());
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
        for (var each : registry.links().entrySet()) {
            String name = each.getKey();
            var link = each.getValue();
            boolean isNew = link.targetUuid() != null && !link.equals(last.links().get(name));
            if (isNew && selection.claims(name, link) && target.find(name, link.targetUuid()) == null) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the index names that must be read although the selected patterns may not match them: indices that only an
     * alias or the registry refers to, the other indices of their aliases, and retired copies with their aliases.
     */
    private List<String> findNeeded(IndexRules rules) {
        var needed = new ArrayList<String>();
        for (String name : rules.names()) {
            for (var catalog : List.of(rules.source(), rules.target())) {
                var index = catalog.indices().get(name);
                if (index != null) {
                    index.names().forEach(needed::add);
                }
            }
        }
        var registry = rules.registry();
        var stored = new ArrayList<>(extra);
        for (var link : registry.links().entrySet()) {
            if (selection.claims(link.getKey(), link.getValue())) {
                stored.add(link.getKey());
            }
        }
        for (var copy : registry.retired()) {
            stored.add(copy.name());
            copy.aliases().forEach(stored::add);
        }
        stored.stream().filter(Selection::isIndexName).forEach(needed::add);
        if (!registry.retired().isEmpty()) {
            needed.add(RetiredCopy.PREFIX + "*");
        }
        return needed;
    }
}
