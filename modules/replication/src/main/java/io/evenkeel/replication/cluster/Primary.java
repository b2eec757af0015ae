package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.NodePreferenceException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.SeqNoRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The primary of a shard, as it was at one moment. Only what its node returns counts, because a replica or a former
 * primary may lack writes.
 *
 * <p>
 * Each read names that node as its preference. OpenSearch refuses this if its zones have weights. A read then asks for
 * whichever node the cluster takes for the primary, and the response must prove that this was the right one. See
 * decision 0114.
 */
public record Primary(Cluster cluster, IndexMetadata index, int number, ShardStats stats) implements Searchable {

    /** An asynchronous translog moves the checkpoint every 5 s, and a master removes a dead replica within 30 s. */
    private static final Duration DURABLE_WITHIN = Duration.ofSeconds(40);
    private static final Duration POLL = Duration.ofMillis(20);
    /** The profile of a search repeats the ids of its query several times. */
    private static final int IDS_PER_SEARCH = 1_000;
    /** So many attempts miss a shard with a chance of one in 500 million. */
    private static final int ROUTINGS_PER_SHARD = 20;

    /** Waits between two polls. */
    @FunctionalInterface
    public interface Pause {
        void take(Duration length) throws InterruptedException;
    }

    @FunctionalInterface
    interface Request {
        /** @param preference a parameter of the URL, with its name */
        Answer send(String preference) throws ClusterException;
    }

    /** As it is now. */
    public static Primary read(Cluster cluster, IndexMetadata index, int number) throws ClusterException {
        var current = cluster.reread(index);
        return new Primary(cluster, current, number, cluster.readStats(current, number));
    }

    public long term() {
        return index.primaryTerms().get(number);
    }

    /**
     * Returns when no promotion can undo what has been read since this moment. A write above the checkpoint can hide an
     * older version of its document, which comes back if that write is rolled back.
     *
     * @return the primary with the statistics from the start of this call
     * @throws ClusterException if the primary has changed, so that the reads must be repeated
     */
    public Primary awaitDurable() throws ClusterException, InterruptedException {
        return awaitDurable(Thread::sleep);
    }

    /** The same, for a caller that has something to release while it waits. */
    public Primary awaitDurable(Pause pause) throws ClusterException, InterruptedException {
        var first = cluster.readStats(index, number);
        var last = first;
        var deadline = Deadline.after(DURABLE_WITHIN);
        for (int polls = 1; last.checkpoint() < first.maxSeqNo(); polls++) {
            if (deadline.hasPassed()) {
                throw FailureCode.TRANSIENT.exception(
                        "the replicas of shard " + number + " do not catch up in " + cluster.client().name());
            }
            pause.take(POLL.multipliedBy(polls));
            last = cluster.readStats(index, number);
        }
        var now = new Primary(cluster, cluster.reread(index), number, first);
        if (now.term() != term() || !last.node().equals(stats.node()) || !last.history().equals(stats.history())) {
            throw replaced();
        }
        return now;
    }

    /**
     * Whether it has come from an older disk image. That keeps the history, and gives old sequence numbers to new
     * writes.
     *
     * @param knownTerm under which it has had the numbers up to {@code seqNo}
     */
    public boolean hasReused(long seqNo, long knownTerm) throws ClusterException {
        refresh();
        return term() < knownTerm
                || find(Searchable.query(SeqNoRange.upTo(seqNo)), 1, Map.of("sort", Searchable.bySeqNo("desc")), false)
                        .stream()
                        .anyMatch(hit -> hit.primaryTerm() > knownTerm);
    }

    /** Makes each write of this primary searchable, even if another shard of its index is lost. */
    public void refresh() throws ClusterException {
        if (cluster.refreshIfWhole(index, cluster.readActive(index))) {
            return;
        }
        // No API refreshes a single shard, but a get can refresh the shard of its document.
        var any = find(DocumentReader.ALL, 1, Map.of(), false);
        if (cluster.refusesNodePreference()) {
            // The response to a get would not prove which node has refreshed.
            throw cannotRefresh();
        }
        var id = any.isEmpty() ? findAddress() : any.getFirst().documentId();
        var _ = MultiGet.withoutSource(cluster.index(index.name())).onNode(stats.node()).refreshing().get(List.of(id));
    }

    /** Finds an id and a routing that lead to this shard. The document need not exist. */
    private DocumentId findAddress() throws ClusterException {
        for (int routing = 0; routing < ROUTINGS_PER_SHARD * index.shards(); routing++) {
            if (cluster.findShards(index.name(), routing).equals(Set.of(number))) {
                return new DocumentId("any", String.valueOf(routing));
            }
        }
        throw cannotRefresh();
    }

    private ClusterException cannotRefresh() {
        return FailureCode.TRANSIENT.exception("shard " + number + " cannot be refreshed while another one is lost");
    }

    public ClusterException replaced() {
        return FailureCode.TRANSIENT.exception("shard " + number + " has a new primary in " + cluster.client().name());
    }

    @Override
    public JsonNode search(Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        String path = Cluster.path(index.name()) + "/_search?" + OPTIONS + "&";
        var answer = sendToNode(preference -> cluster.client().search(path + preference, request, mayBeLarge));
        return answer.isPresent()
                ? cluster.index(index.name()).complete(answer.get())
                : searchProvingNode(path + preferPrimary(), request, mayBeLarge);
    }

    JsonNode search(String path, Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        return cluster.index(index.name()).complete(cluster.client().search(path, request, mayBeLarge));
    }

    /** Empty if the cluster does not let a request choose its node. */
    Optional<Answer> sendToNode(Request request) throws ClusterException {
        if (cluster.refusesNodePreference()) {
            return Optional.empty();
        }
        var answer = request.send(prefer("_only_nodes:" + stats.node()));
        if (answer.errorType().equals(NodePreferenceException.TYPE)) {
            cluster.noteRefusedNodePreference();
            return Optional.empty();
        }
        return Optional.of(answer);
    }

    /** A node with an outdated cluster state takes another node for the primary, so use {@link #searchProvingNode}. */
    String preferPrimary() {
        return prefer("_primary");
    }

    private String prefer(String copy) {
        return "preference=_shards:" + number + "%7C" + copy;
    }

    /**
     * Only the profile of a search names the node that has responded, even if there is no hit.
     *
     * @throws ClusterException also if that is not the node of this primary
     */
    JsonNode searchProvingNode(String path, Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        var profiled = new HashMap<String, Object>(request);
        profiled.put("profile", true);
        var response = search(path, profiled, mayBeLarge);
        var shards = response.at("/profile/shards").valueStream().map(shard -> shard.path("id").asText()).toList();
        if (!shards.equals(List.of("[" + stats.node() + "][" + index.name() + "][" + number + "]"))) {
            throw replaced();
        }
        return response;
    }

    /**
     * Reads the current versions without their content, and leaves out the documents that do not exist.
     *
     * @param maxHits of one search
     */
    public Map<String, Hit> get(List<DocumentId> ids, int maxHits) throws ClusterException {
        var hits = ids.isEmpty() || !cluster.refusesNodePreference()
                ? getOnNode(ids, maxHits)
                : findAfterRefresh(ids, maxHits);
        return hits.stream().collect(Collectors.toMap(Hit::id, hit -> hit, (first, _) -> first));
    }

    private List<Hit> getOnNode(List<DocumentId> ids, int maxHits) throws ClusterException {
        try {
            return MultiGet.withoutSource(cluster.index(index.name()))
                    .onNode(stats.node())
                    .get(ids)
                    .values()
                    .stream()
                    .map(Searchable::hit)
                    .toList();
        } catch (NodePreferenceException _) {
            cluster.noteRefusedNodePreference();
            return findAfterRefresh(ids, maxHits);
        }
    }

    /** The response to a get does not name its node. After a refresh, a search finds the same documents. */
    private List<Hit> findAfterRefresh(List<DocumentId> ids, int maxHits) throws ClusterException {
        refresh();
        var hits = new ArrayList<Hit>();
        for (var part : ids.stream()
                .map(DocumentId::id)
                .gather(Gatherers.windowFixed(Math.min(IDS_PER_SEARCH, maxHits)))
                .toList()) {
            hits.addAll(find(Searchable.query(part), part.size(), Map.of("sort", "_doc"), true));
        }
        return hits;
    }
}
