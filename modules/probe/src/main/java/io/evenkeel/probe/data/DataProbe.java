package io.evenkeel.probe.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that both clusters of a service can search its indices, and reads the document counts and timestamps of its
 * direct indices (those that applications write to without the write queue). It only collects data: it changes nothing
 * in the clusters and does not evaluate the result. Not thread-safe.
 */
public final class DataProbe {

    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    private static final int NODES_TRIED = 5;

    private final Service service;
    private final List<Cluster> clusters;
    /** When each replicated index was last seen empty, keyed by {@code cluster/index}. */
    private final Map<String, Instant> emptyAt = new HashMap<>();

    private final Map<ClusterId, IndexChecker> checkers = new HashMap<>();
    /** The indices that this agent has seen in any cluster. */
    private final Set<String> existed = new HashSet<>();

    /**
     * One of the clusters to compare.
     *
     * @param urls supplies the current URLs of the cluster's nodes
     */
    public record Cluster(ClusterId id, ProbeHttp http, ClusterIdentity known, Supplier<List<String>> urls) {}

    public DataProbe(Service service, List<Cluster> clusters) {
        this.service = service;
        this.clusters = clusters;
    }

    /** Reads both clusters once. A cluster that cannot be read is omitted and reported as a problem. */
    public DataComparison compare(Instant now) {
        long began = System.nanoTime();
        var problems = new ArrayList<String>();
        var readers = new LinkedHashMap<ClusterId, IndexReader>();
        for (var cluster : clusters) {
            connect(cluster).ifPresentOrElse(reader -> readers.put(cluster.id(), reader),
                    () -> problems.add(cluster.id() + ": no node reports an elected master"));
        }
        var checks = check(readers);
        var sides = new ArrayList<Side>();
        readers.forEach((cluster, reader) -> {
            var other = readers.values().stream().filter(each -> !each.equals(reader)).findFirst();
            try {
                var direct = service.direct();
                if (direct != null) {
                    sides.add(readSide(direct, cluster, reader, other, now));
                }
            } catch (IOException e) {
                problems.add(cluster + ": " + e.getMessage());
            }
        });
        sides.stream()
                .filter(Side::partial)
                .forEach(side -> problems.add(side.cluster() + ": some shards cannot be read"));
        return new DataComparison(service.id(), Duration.ofNanos(System.nanoTime() - began), sides,
                problems.isEmpty() ? null : String.join("; ", problems), checks, now);
    }

    /** Checks the indices. An index that has never existed is not a failure, because its first write may create it. */
    private List<IndexCheck> check(Map<ClusterId, IndexReader> readers) {
        var missing = new HashMap<ClusterId, Set<String>>();
        var checks = new ArrayList<IndexCheck>();
        readers.forEach((cluster, reader) -> {
            var checker = checkers.computeIfAbsent(cluster, _ -> new IndexChecker(cluster, reader.http()));
            var check = checker.check(reader.url(), service.indexNames());
            checks.add(check);
            if (check.unsearchable() == null) {
                missing.put(cluster, checker.missing());
                service.indexNames().stream().filter(name -> !checker.missing().contains(name)).forEach(existed::add);
            }
        });
        checks.replaceAll(check -> missing.getOrDefault(check.cluster(), Set.of())
                .stream()
                .filter(existed::contains)
                .findFirst()
                .map(name -> new IndexCheck(check.cluster(), name + " is missing", check.writeBlock()))
                .orElse(check));
        return checks;
    }

    /** Finds a usable node. Nodes are tried in random order, so that a dead rack does not break every comparison. */
    private Optional<IndexReader> connect(Cluster cluster) {
        var urls = new ArrayList<>(cluster.urls().get());
        Collections.shuffle(urls);
        return urls.stream()
                .limit(NODES_TRIED)
                .filter(url -> isMember(cluster, url))
                .findFirst()
                .map(url -> new IndexReader(cluster.http(), url));
    }

    /**
     * Returns whether the URL leads to a node of this cluster that sees a master. Without this check, a URL that leads
     * to the service's other cluster would make the probe compare that cluster with itself.
     */
    private static boolean isMember(Cluster cluster, String url) {
        var response = cluster.http().get(url, Elasticsearch.STATE, NODE_TIMEOUT);
        var state = Json.tree(response instanceof ProbeResponse.Response(_, String body) ? body : "");
        return Elasticsearch.hasMaster(state)
                && cluster.known().origin(Elasticsearch.clusterUuid(state)) == ClusterIdentity.Origin.OWN;
    }

    private Side readSide(DirectIndices direct, ClusterId cluster, IndexReader reader, Optional<IndexReader> other,
            Instant now) throws IOException {
        var indices = new ArrayList<IndexData>();
        var followers = new ArrayList<String>();
        boolean partial = false;
        for (var index : direct.entries()) {
            if (index.isReplicated()) {
                var hits = reader.readAll(index);
                partial |= hits.partial();
                indices.add(new IndexData(index.name(), hits.indexExists(), hits.documents(),
                        findDue(cluster, index, hits, now), null));
                continue;
            }
            var due = reader.readUpTo(index, now.minus(index.maxLag()));
            var hits = reader.readAll(index);
            var all = withUsableTimes(direct, reader, index, hits.documents(), now);
            partial |= due.partial() || hits.partial();
            var uncopied = other.flatMap(there -> findUncopied(there, index, due)).orElse(null);
            indices.add(new IndexData(index.name(), due.indexExists(), all, due.documents(), uncopied));
            followers.addAll(reader.findFollowers(index.name()));
        }
        return new Side(cluster, indices, followers, partial,
                partial ? null : reader.readHistory(direct.names()).orElse(null));
    }

    /**
     * Returns the documents of a replicated index that should have been copied by now. Such an index has no timestamps,
     * so all documents count, unless the index was seen empty less than {@code maxLag} ago. In that case none count.
     */
    private Documents findDue(ClusterId cluster, DirectIndex index, IndexReader.Hits hits, Instant now) {
        String key = cluster + "/" + index.name();
        if (hits.count() == 0 && !hits.partial()) {
            emptyAt.put(key, now);
        }
        var empty = emptyAt.get(key);
        return empty != null && now.isBefore(empty.plus(index.maxLag())) ? Documents.NONE : hits.documents();
    }

    private static Optional<Instant> findUncopied(IndexReader other, DirectIndex index, IndexReader.Hits due) {
        try {
            return other.findNewestLacking(index, due);
        } catch (IOException _) {
            // Ignore the error here. It is reported when this comparison reads that cluster's own indices.
            return Optional.empty();
        }
    }

    /** Ignores the timestamp of a single document from the future. Several such documents indicate a wrong clock. */
    private static Documents withUsableTimes(DirectIndices direct, IndexReader reader, DirectIndex index, Documents all,
            Instant now) throws IOException {
        var newest = all.newest();
        if (all.count() > 0 && newest == null) {
            throw new IOException("no document of " + index.name() + " has the date field " + index.timeField()
                    + ". Check its timeField");
        }
        var latest = now.plus(index.maxLag()).plus(direct.maxAge());
        if (newest == null || !newest.isAfter(latest)) {
            return all;
        }
        var times = reader.readNewest(index, 2).times().values().stream().filter(time -> !time.isAfter(latest));
        // Use the second-newest timestamp, or fail if that is in the future too. Future timestamps would hide
        // replication lag.
        return new Documents(all.count(),
                times.findFirst()
                        .orElseThrow(() -> new IOException(index.timeField() + " of documents in " + index.name()
                                + " is in the future. Check the documents, and the clocks of writers and agents")));
    }
}
