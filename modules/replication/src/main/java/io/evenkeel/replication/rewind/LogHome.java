package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.ReservedNames;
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
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Where the lines of a log index belong that was never copied to the active cluster.
 *
 * @param name the stream, alias, pattern or index under which clients find those lines there
 * @param index the index that receives them; null if it must be created first
 */
record LogHome(String name, @Nullable IndexMetadata index) {

    /** A higher number at the end of a name is a date, as in {@code logs-202701}. */
    private static final int MOST_ROLLOVERS = 99_999;

    /** Returns empty if the active cluster may have had this index, and has expired it. Read-only. */
    static Optional<LogHome> find(ReplicatedCluster active, Catalog catalog, IndexMetadata old)
            throws ClusterException {
        String series = old.isBacking() ? old.label() : findRolloverAlias(catalog, old);
        var members = catalog.indices()
                .values()
                .stream()
                .filter(index -> series != null && isMember(index, series, old))
                .sorted(Comparator.comparingLong(LogHome::number).thenComparing(IndexMetadata::name))
                .toList();
        var same = catalog.indices().get(old.name());
        if (members.isEmpty() && same != null) {
            return same.isOpen() ? Optional.of(new LogHome(old.name(), same)) : Optional.empty();
        }
        if (!members.isEmpty()) {
            String shared = requireNonNull(series);
            // A rollover takes the alias from the old index, unless the alias has is_write_index.
            String name = members.stream().allMatch(index -> index.names().anyMatch(shared::equals))
                    ? shared
                    : Rollover.stem(old.name()) + "-*";
            var index = same == null ? findCounterpart(members, old).orElse(null) : same;
            return index != null && index.isOpen() ? Optional.of(new LogHome(name, index)) : Optional.empty();
        }
        if (active.state().readGraveyard().mayContain(old)
                || (old.isBacking() && !hasStreamTemplate(active, old.label()))) {
            return Optional.empty();
        }
        return Optional.of(new LogHome(old.label(), null));
    }

    /**
     * Returns the index with the same number, whose name has another date if the clusters have rolled over on different
     * days.
     *
     * @param members the indices of the rollover in the active cluster, oldest first
     */
    private static Optional<IndexMetadata> findCounterpart(List<IndexMetadata> members, IndexMetadata old) {
        // An index with a number that the active cluster has not reached would break its next rollover.
        long wanted = Math.min(number(old), number(members.getLast()));
        return members.reversed().stream().filter(index -> number(index) == wanted).findFirst();
    }

    private static boolean isMember(IndexMetadata index, String series, IndexMetadata old) {
        return index.names().anyMatch(series::equals) || (index.rolledOver().contains(series)
                && Rollover.stem(index.name()).equals(Rollover.stem(old.name())));
    }

    private static long number(IndexMetadata index) {
        return Rollover.number(index.name());
    }

    private static boolean isOfRollover(IndexMetadata index) {
        return number(index) > 0 && (number(index) <= MOST_ROLLOVERS || !index.rolledOver().isEmpty());
    }

    /** Returns the aliases of the index, including those that a rollover has taken from it. */
    private static SortedSet<String> listAliases(IndexMetadata index) {
        var aliases = new TreeSet<>(index.aliases());
        aliases.addAll(index.rolledOver());
        return aliases;
    }

    /** Returns the alias that the index shares with another index of the same rollover; null if it has none. */
    private static @Nullable String findRolloverAlias(Catalog active, IndexMetadata old) {
        if (!isOfRollover(old)) {
            return null;
        }
        var aliases = active.aliases();
        for (String alias : listAliases(old)) {
            var members = aliases.getOrDefault(alias, Set.of());
            if (!members.isEmpty()
                    && members.stream().map(Rollover::stem).allMatch(Rollover.stem(old.name())::equals)) {
                return alias;
            }
        }
        return null;
    }

    private static String describe(Clusters clusters, IndexMetadata old) throws ClusterException {
        var request = clusters.target()
                .state()
                .readDefinition(old)
                .forCopy(clusters.target().ownSettings().find(List.of(old.name())),
                        clusters.source().ownSettings().find(List.of(old.name())), null)
                .toRequest();
        var defined =
                clusters.target().readAliases(List.of(old.name())).getOrDefault(old.name(), MissingNode.getInstance());
        for (String alias : isOfRollover(old) ? listAliases(old) : old.aliases()) {
            // A second index could keep an alias that is in use from accepting writes.
            if (!ReservedNames.contains(alias) && clusters.source().state().readCatalog(alias).indices().isEmpty()) {
                var added = request.withObjectProperty("aliases").putObject(alias);
                if (defined.path(alias) instanceof ObjectNode definition) {
                    added.setAll(definition);
                }
                if (added.has("is_write_index") && isOfRollover(old)) {
                    added.put("is_write_index", true);
                }
            }
        }
        return request.toString();
    }

    private static boolean hasStreamTemplate(ReplicatedCluster active, String stream) throws ClusterException {
        var metadata = active.state().readTemplates();
        return metadata.findTemplates(stream).anyMatch(path -> metadata.find(path).has("data_stream"));
    }

    /** Returns the home with its index. A new one gets the templates of the cluster, as with a shipper. */
    LogHome open(Clusters clusters, IndexMetadata old) throws ClusterException {
        if (index != null) {
            return this;
        }
        var active = clusters.source();
        if (!old.isBacking() && isOfRollover(old)) {
            // The rewind may have created an earlier index of the same rollover by now.
            var names = listAliases(old);
            names.add(old.name());
            var now = find(active, active.state().readCatalog(names), old).filter(home -> home.index() != null);
            if (now.isPresent()) {
                return now.get();
            }
        }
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
                .max(Comparator.comparingLong(LogHome::number))
                .map(created -> new LogHome(name, created))
                .orElseThrow(() -> FailureCode.TRANSIENT
                        .exception(active.client().name() + " has not created " + name + " yet"));
    }
}
