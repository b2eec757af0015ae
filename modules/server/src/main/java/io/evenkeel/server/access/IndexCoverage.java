package io.evenkeel.server.access;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.server.access.IndexListing.Searchable;
import io.evenkeel.server.access.IndexListing.UnreadableException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the indices of a cluster that no service lists under {@code indices}. No check would notice that the passive
 * cluster lacks them. {@code doctor}, {@code arm} and the warning of {@code run} all use this class.
 *
 * @param all what applications can search in the cluster, sorted by name
 */
public record IndexCoverage(EvenkeelConfig config, Cluster cluster, List<Searchable> all) {

    private static final String OWN_PREFIX = "evenkeel-";
    /** The date or the generation in a name such as {@code logs-2027.01.05} or {@code logs-000002}. */
    private static final Pattern SERIAL = Pattern.compile("(?<=[a-z][._-])\\d[\\d._-]*$");
    /** The characters that an index name may have, but an entry of {@code indices} may not. */
    private static final Pattern UNLISTABLE = Pattern.compile("[^a-z0-9._*-]+");

    public static IndexCoverage read(EvenkeelConfig config, ClusterId id) throws UnreadableException {
        var cluster = config.cluster(id);
        return new IndexCoverage(config, cluster, new IndexListing(cluster).list());
    }

    /** Returns the cluster whose indices the service must list: the active one, or the primary if that is unknown. */
    public static ClusterId findActive(FleetView fleet, EvenkeelConfig.Service service) {
        return fleet.service(service.id()).map(ServiceStatus::active).filter(service::uses).orElse(service.primary());
    }

    /** Returns the services that list indices. The others have {@code checkData: false}, and so accept any standby. */
    public static List<EvenkeelConfig.Service> findListingServices(EvenkeelConfig config) {
        var policy = config.policies().decision();
        return config.services()
                .stream()
                .filter(service -> policy.service(service.id().value()).orElseThrow().checksData())
                .toList();
    }

    /** Returns what no service lists, because a pattern excludes it on purpose. */
    public List<Searchable> excluded() {
        return uncovered().filter(this::isExcluded).toList();
    }

    /** Returns what no service lists or excludes. */
    public List<Searchable> unlisted() {
        return uncovered().filter(each -> !isExcluded(each)).toList();
    }

    /** Like {@link #unlisted}, but without what is empty. This needs another request, unless everything is listed. */
    public List<Searchable> readUnlistedWithDocuments() throws UnreadableException {
        var unlisted = unlisted();
        if (unlisted.isEmpty()) {
            return unlisted;
        }
        var filled = new IndexListing(cluster).findIndicesWithDocuments();
        return unlisted.stream().filter(each -> each.indices().stream().anyMatch(filled::contains)).toList();
    }

    private Stream<Searchable> uncovered() {
        return all.stream()
                .filter(each -> !each.name().startsWith(".") && !each.name().startsWith(OWN_PREFIX))
                .filter(each -> !isCovered(each));
    }

    /** Services may share a cluster, and each checks its own indices. */
    private boolean isCovered(Searchable index) {
        var names = Stream.concat(Stream.of(index.name()), index.aliases().stream()).toList();
        return names.contains(cluster.canaryIndex())
                || config.directIn(cluster.id())
                        .stream()
                        .anyMatch(each -> each.pattern().selects(index.name(), index.aliases()))
                || config.copiesIn(cluster.id()).stream().anyMatch(copy -> names.contains(copy.index().name()));
    }

    /** Replication refuses the data streams of Elasticsearch, whose backing indices have a date in their names. */
    private static boolean isRefused(Searchable index) {
        return index.isDataStream()
                && index.indices().stream().anyMatch(name -> !BackingIndex.streamOrIndex(name).equals(index.name()));
    }

    private boolean isExcluded(Searchable index) {
        return config.directIn(cluster.id()).stream().anyMatch(entry -> entry.pattern().excludes(index.name()));
    }

    /** Returns the YAML lines for the {@code indices} of a service that would list these. */
    public List<String> suggestEntries(List<Searchable> missing) {
        var unlisted = Set.copyOf(unlisted());
        var taken = Stream
                .of(all.stream()
                        .filter(each -> isRefused(each) || !unlisted.contains(each))
                        .flatMap(each -> Stream.concat(Stream.of(each.name()), each.aliases().stream())),
                        config.directIn(cluster.id()).stream().map(entry -> entry.pattern().inclusion()),
                        config.copiesIn(cluster.id()).stream().map(copy -> copy.index().name()))
                .flatMap(names -> names)
                .toList();
        var isFree = new HashMap<String, Boolean>();
        var entries = new LinkedHashSet<String>();
        for (var each : missing) {
            // A pattern also lists tomorrow's index, but it must not select what is synced in another way.
            String series = SERIAL.matcher(each.name()).replaceFirst("*");
            boolean usesPattern = series.endsWith("*") && isFree.computeIfAbsent(series,
                    pattern -> taken.stream().noneMatch(name -> IndexPattern.matches(pattern, name)));
            String name = UNLISTABLE.matcher(usesPattern ? series : each.name()).replaceAll("*");
            entries.add("- {name: '" + name + "', syncedBy: "
                    + (isRefused(each) ? "external, timeField: '@timestamp'}" : "replication}"));
        }
        return List.copyOf(entries);
    }
}
