package io.evenkeel.probe.data;

import static java.util.Objects.requireNonNull;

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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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

    /**
     * The service's other cluster.
     *
     * @param failed receives the error of a lookup in that cluster
     */
    private record Peer(IndexReader reader, Consumer<IOException> failed) {}

    private final Service service;
    private final List<Cluster> clusters;
    /** The replicated indices that are empty, as {@code cluster/index}. */
    private final Set<String> empty = new HashSet<>();
    /** When each replicated index was first seen with documents after it was empty, by {@code cluster/index}. */
    private final Map<String, Instant> filledAt = new HashMap<>();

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
        var direct = service.direct();
        if (direct != null) {
            clusters.forEach(cluster -> watches.put(cluster.id(),
                    new WriteAttemptWatch(direct, cluster.http(), InstantSource.system())));
        }
    }

    /** Reads both clusters once. Whatever cannot be read is omitted and reported as a problem. */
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
            var direct = service.direct();
            if (direct != null) {
                writes.add(new WriteActivity(cluster.id(), nodes.stream().allMatch(Node::blocksWrites), readOrReport(
                        cluster.id() + ": the sequence numbers", () -> reader.readSeqNos(direct.names()), problems)));
            }
        }
        watches.forEach((cluster, watch) -> {
            if (!readers.containsKey(cluster)) {
                watch.noteGap();
            }
        });
        var checks = check(readers, problems);
        var sides = service.direct() == null ? List.<Side>of() : readSides(service.direct(), readers, now, problems);
        writes.replaceAll(activity -> activity.with(readAttempts(activity.cluster(), readers, checks)));
        return new DataComparison(service.id(), Duration.ofNanos(System.nanoTime() - began), sides,
                problems.isEmpty() ? null : String.join("; ", problems), checks, now, writes);
    }

    /** A read of statistics that a comparison can do without. */
    private interface OptionalRead<T> {
        Optional<T> read() throws IOException;
    }

    private static <T> @Nullable T readOrReport(String what, OptionalRead<T> read, List<String> problems) {
        try {
            return read.read().orElse(null);
        } catch (IOException failed) {
            problems.add(what + " cannot be read: " + failed.getMessage());
            return null;
        }
    }

    /**
     * A cluster in which a lookup of the other one's documents fails counts as not read. Otherwise it would appear to
     * have those documents.
     */
    private List<Side> readSides(DirectIndices direct, Map<ClusterId, IndexReader> readers, Instant now,
            List<String> problems) {
        var sides = new LinkedHashMap<ClusterId, Side>();
        var failedLookups = new HashMap<ClusterId, IOException>();
        readers.forEach((cluster, reader) -> {
            var other = readers.keySet()
                    .stream()
                    .filter(id -> !id.equals(cluster))
                    .findFirst()
                    .map(id -> new Peer(requireNonNull(readers.get(id)), failed -> failedLookups.put(id, failed)));
            try {
                sides.put(cluster, readSide(direct, cluster, reader, other, now, problems));
            } catch (IOException e) {
                problems.add(cluster + ": " + e.getMessage());
            }
        });
        for (var side : List.copyOf(sides.values())) {
            var failed = failedLookups.get(side.cluster());
            if (side.partial()) {
                problems.add(side.cluster() + ": some shards cannot be read");
            } else if (failed != null) {
                problems.add(side.cluster() + ": " + failed.getMessage());
                sides.remove(side.cluster());
            }
        }
        return List.copyOf(sides.values());
    }

    private @Nullable WriteAttempts readAttempts(ClusterId cluster, Map<ClusterId, IndexReader> readers,
            List<IndexCheck> checks) {
        var reader = readers.get(cluster);
        var watch = watches.get(cluster);
        if (reader == null || watch == null) {
            return null;
        }
        if (!requireNonNull(checkers.get(cluster)).knowsBlock()) {
            watch.noteGap();
        }
        return watch.read(reader.url(),
                checks.stream().anyMatch(check -> check.cluster().equals(cluster) && check.writeBlock() != null));
    }

    /** Checks the indices. An index that has never existed is not a failure, because its first write may create it. */
    private List<IndexCheck> check(Map<ClusterId, IndexReader> readers, List<String> problems) {
        var missing = new HashMap<ClusterId, Set<String>>();
        var checks = new ArrayList<IndexCheck>();
        readers.forEach((cluster, reader) -> {
            var checker = checkers.computeIfAbsent(cluster, _ -> new IndexChecker(cluster, reader.http()));
            var check = checker.check(reader.url(), service.indexNames());
            checks.add(check);
            checker.problem().ifPresent(problem -> problems.add(cluster + ": " + problem));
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

    private Side readSide(DirectIndices direct, ClusterId cluster, IndexReader reader, Optional<Peer> other,
            Instant now, List<String> problems) throws IOException {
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
                future.requireCopied(cluster, index, reader, other.get().reader(), latest, now, other.get().failed());
            }
            partial |= due.partial() || hits.partial();
            var uncopied = other.flatMap(there -> findUncopied(there, index, due)).orElse(null);
            indices.add(new IndexData(index.name(), due.indexExists(), all, due.documents(), uncopied));
            followers.addAll(reader.findFollowers(index.name()));
        }
        String history = partial
                ? null
                : readOrReport(cluster + ": the history of the shards", () -> reader.readHistory(direct.names()),
                        problems);
        return new Side(cluster, indices, followers, partial, history);
    }

    /**
     * Returns the documents of a replicated index that should have been copied by now. Such an index has no timestamps,
     * so all documents count, unless the index was empty until less than {@code maxLag} ago. In that case none count.
     * Its first write may have come just before the reading that found it, so the time starts with that reading.
     */
    private Documents findDue(ClusterId cluster, DirectIndex index, IndexReader.Hits hits, Instant now) {
        String key = cluster + "/" + index.name();
        if (hits.count() == 0 && !hits.partial()) {
            empty.add(key);
        } else if (hits.count() > 0 && empty.remove(key)) {
            filledAt.put(key, now);
        }
        var filled = filledAt.get(key);
        return filled != null && now.isBefore(filled.plus(index.maxLag())) ? Documents.NONE : hits.documents();
    }

    private static Optional<Instant> findUncopied(Peer other, DirectIndex index, IndexReader.Hits due) {
        try {
            return other.reader().findNewestLacking(index, due);
        } catch (IOException failed) {
            other.failed().accept(failed);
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
