package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.Rollover;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Where the lines of a log index belong that was never copied to the active cluster.
 *
 * @param name the stream, alias or index under which clients find those lines there
 * @param index the index that receives them; null if it must be created first
 */
record LogHome(String name, @Nullable IndexMetadata index) {

    /** Returns empty if the active cluster may have had this index, and has expired it. Read-only. */
    static Optional<LogHome> find(ReplicatedCluster active, Catalog catalog, IndexMetadata old)
            throws ClusterException {
        String series = old.isBacking() ? old.label() : findRolloverAlias(catalog, old);
        var same = catalog.indices().get(old.name());
        if (same != null) {
            return same.isOpen()
                    ? Optional.of(new LogHome(series == null ? old.name() : series, same))
                    : Optional.empty();
        }
        var newest = catalog.indices()
                .values()
                .stream()
                .filter(index -> series != null && index.names().anyMatch(series::equals))
                .max(Comparator.comparingLong(index -> Rollover.number(index.name())));
        if (newest.isPresent()) {
            // An index with a number that the active cluster has not reached would break its next rollover.
            boolean isAhead = Rollover.number(old.name()) > Rollover.number(newest.get().name());
            return isAhead ? Optional.of(new LogHome(requireNonNull(series), newest.get())) : Optional.empty();
        }
        if (active.state().readGraveyard().mayContain(old)
                || (old.isBacking() && !hasStreamTemplate(active, old.label()))) {
            return Optional.empty();
        }
        return Optional.of(new LogHome(old.label(), null));
    }

    /** Returns the alias that the index shares with another index of the same rollover; null if it has none. */
    private static @Nullable String findRolloverAlias(Catalog active, IndexMetadata old) {
        if (Rollover.number(old.name()) == 0) {
            return null;
        }
        var aliases = active.aliases();
        for (String alias : new TreeSet<>(old.aliases())) {
            var members = aliases.getOrDefault(alias, Set.of());
            if (!members.isEmpty()
                    && members.stream().map(Rollover::stem).allMatch(Rollover.stem(old.name())::equals)) {
                return alias;
            }
        }
        return null;
    }

    private static String describe(Clusters clusters, IndexMetadata old) throws ClusterException {
        return clusters.target()
                .state()
                .readDefinition(old)
                .forCopy(clusters.target().ownSettings().find(List.of(old.name())),
                        clusters.source().ownSettings().find(List.of(old.name())), null)
                .toRequest()
                .toString();
    }

    private static boolean hasStreamTemplate(ReplicatedCluster active, String stream) throws ClusterException {
        var metadata = active.state().readTemplates();
        return metadata.findTemplates(stream).anyMatch(path -> metadata.find(path).has("data_stream"));
    }

    /** Returns the index that receives the lines. A new one gets the templates of the cluster, as with a shipper. */
    IndexMetadata open(Clusters clusters, IndexMetadata old) throws ClusterException {
        if (index != null) {
            return index;
        }
        var active = clusters.source();
        var response = old.isBacking()
                ? active.client().send("PUT", "/_data_stream" + ReplicatedCluster.path(name), "")
                : active.client().send("PUT", ReplicatedCluster.path(name), describe(clusters, old));
        if (!response.errorType().equals("resource_already_exists_exception")) {
            response.orThrow();
        }
        return active.state()
                .readCatalog(name)
                .indices()
                .values()
                .stream()
                .filter(each -> each.label().equals(name))
                .max(Comparator.comparingLong(each -> Rollover.number(each.name())))
                .orElseThrow(() -> FailureCode.TRANSIENT
                        .exception(active.client().name() + " has not created " + name + " yet"));
    }
}
