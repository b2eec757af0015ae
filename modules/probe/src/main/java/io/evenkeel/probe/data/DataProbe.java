package io.evenkeel.probe.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.elasticsearch.client.PrimaryPreference;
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
import org.jspecify.annotations.Nullable;

/**
 * Checks that both clusters of a service can search its indices, and reads the document counts and timestamps of its
 * direct indices (those that applications write to without the write queue). It only collects data: it changes nothing
 * in the clusters and does not evaluate the result. Not thread-safe.
 */
public final class DataProbe {

    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);
    private static final int NODES_TRIED = 5;
    private static final String BLOCKS = "/_cluster/state/blocks?local=true&filter_path=blocks.global.*.levels";

    /** @param blocksWrites whether the node has no master, and therefore rejects all writes */
    private record Node(String url, boolean hasMaster, boolean blocksWrites) {}

    private final Service service;
    private final List<Cluster> clusters;
    /** When each replicated index was last seen empty, keyed by {@code cluster/index}. */
    private final Map<String, Instant> emptyAt = new HashMap<>();

    private final Map<ClusterId, IndexChecker> checkers = new HashMap<>();
    private final Map<ClusterId, PrimaryPreference> preferences = new HashMap<>();
    private final Map<ClusterId, WriteAttemptWatch> watches = new HashMap<>();
    /** The indices that this agent has seen in any cluster. */
    private final Set<String> existed = new HashSet<>();
    private final FutureDocuments future = new FutureDocuments();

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
        var writes = new ArrayList<WriteActivity>();
        for (var cluster : clusters) {
            var nodes = connect(cluster);
            if (nodes.isEmpty()) {
                problems.add(cluster.id() + ": no node responds as a member of the cluster");
                continue;
            }
            var reader = new IndexReader(cluster.http(), nodes.getLast().url(),
                    preferences.computeIfAbsent(cluster.id(), _ -> new PrimaryPreference()));
            if (nodes.getLast().hasMaster()) {
                readers.put(cluster.id(), reader);
            } else {
                problems.add(cluster.id() + ": no node reports an elected master");
            }
            if (service.direct() != null) {
                writes.add(new WriteActivity(cluster.id(), nodes.stream().allMatch(Node::blocksWrites),
                        reader.readSeqNos(service.direct().names()).orElse(null)));
            }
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
        writes.replaceAll(activity -> activity.with(readAttempts(activity.cluster(), readers, checks)));
        return new DataComparison(service.id(), Duration.ofNanos(System.nanoTime() - began), sides,
                problems.isEmpty() ? null : String.join("; ", problems), checks, now, writes);
    }

    private @Nullable WriteAttempts readAttempts(ClusterId cluster, Map<ClusterId, IndexReader> readers,
            List<IndexCheck> checks) {
        var reader = readers.get(cluster);
        var direct = service.direct();
        if (reader == null || direct == null) {
            return null;
        }
        boolean isBlocked =
                checks.stream().anyMatch(check -> check.cluster().equals(cluster) && check.writeBlock() != null);
        return watches.computeIfAbsent(cluster, _ -> new WriteAttemptWatch(direct, reader.http()))
                .read(reader.url(), isBlocked);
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

    /**
     * Returns the members of the cluster that respond, up to the first one that sees a master. Nodes are tried in
     * random order, so that a dead rack does not break every comparison.
     */
    private static List<Node> connect(Cluster cluster) {
        var urls = new ArrayList<>(cluster.urls().get());
        Collections.shuffle(urls);
        var nodes = new ArrayList<Node>();
        for (String url : urls.subList(0, Math.min(urls.size(), NODES_TRIED))) {
            var state = read(cluster, url, Elasticsearch.STATE);
            boolean hasMaster = Elasticsearch.hasMaster(state);
            // Without the check of the UUID, a URL that leads to the other cluster would compare that cluster with
            // itself.
            if ((hasMaster || state.has("version"))
                    && cluster.known().origin(Elasticsearch.clusterUuid(state)) == ClusterIdentity.Origin.OWN) {
                nodes.add(new Node(url, hasMaster, !hasMaster && blocksWrites(read(cluster, url, BLOCKS))));
                if (hasMaster) {
                    break;
                }
            }
        }
        return nodes;
    }

    private static JsonNode read(Cluster cluster, String url, String path) {
        var response = cluster.http().get(url, path, NODE_TIMEOUT);
        return Json.tree(response instanceof ProbeResponse.Response(_, String body) ? body : "");
    }

    /** Without a master, Elasticsearch blocks the level {@code write}, but OpenSearch only {@code metadata_write}. */
    private static boolean blocksWrites(JsonNode state) {
        return state.at("/blocks/global")
                .findValues("levels")
                .stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(level -> level.asText().equals("write"));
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
            var latest = now.plus(index.maxLag()).plus(direct.maxAge());
            var due = reader.readUpTo(index, now.minus(index.maxLag()));
            var hits = reader.readAll(index);
            var all = withUsableTimes(reader, index, hits, latest);
            if (other.isPresent() && !hits.partial()) {
                future.requireCopied(cluster, index, reader, other.get(), latest, now);
            }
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

    /**
     * Leaves out the documents that are dated after {@code latest}, because their timestamps would hide any lag.
     * {@link FutureDocuments} checks them.
     */
    private static Documents withUsableTimes(IndexReader reader, DirectIndex index, IndexReader.Hits all,
            Instant latest) throws IOException {
        var newest = all.documents().newest();
        if (all.count() > 0 && newest == null) {
            throw new IOException("no document of " + index.name() + " has the date field " + index.timeField()
                    + ". Check its timeField");
        }
        return (newest == null || !newest.isAfter(latest) ? all : reader.readUpTo(index, latest)).documents();
    }
}
