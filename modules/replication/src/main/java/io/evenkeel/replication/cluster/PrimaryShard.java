package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.NodePreferenceException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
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
 * The primary copy of a shard, with the node, term and statistics that it had at one moment. Reads through this class
 * return results only from that node, because a replica or a former primary may lack writes.
 *
 * <p>
 * Each read names that node as its preference. OpenSearch rejects such reads when weighted zone routing is on. A read
 * then asks for {@code _primary} instead, and the response must prove that it came from the expected node.
 */
public record PrimaryShard(ReplicatedCluster cluster, IndexMetadata index, int number, ShardStats stats)
        implements Searchable {

    /**
     * How long to wait for the global checkpoint to pass the writes that were read. The value covers two delays: an
     * asynchronous translog advances the checkpoint only every 5 s, and a master takes up to 30 s to remove a dead
     * replica.
     */
    private static final Duration DURABLE_WITHIN = Duration.ofSeconds(40);
    private static final Duration POLL = Duration.ofMillis(20);
    /**
     * The maximum number of document ids per search. It is small, because a profiled search repeats the ids of its
     * query several times in the response.
     */
    private static final int IDS_PER_SEARCH = 1_000;
    /**
     * How many routing values to try, per shard of the index, to find one that maps to this shard. The chance that none
     * does is about one in 500 million.
     */
    private static final int ROUTINGS_PER_SHARD = 20;

    /** Waits between two reads of the global checkpoint in {@link #awaitDurable(Pause)}. */
    @FunctionalInterface
    public interface Pause {
        void take(Duration length) throws InterruptedException;
    }

    @FunctionalInterface
    interface Request {
        /**
         * Sends the read with the given {@code preference}, which selects the shard copy that serves it.
         *
         * @param preference the complete URL parameter, including its name
         */
        ClusterResponse send(String preference) throws ClusterException;
    }

    /** Reads the current primary of a shard. */
    public static PrimaryShard read(ReplicatedCluster cluster, IndexMetadata index, int number)
            throws ClusterException {
        var current = cluster.state().reread(index);
        return new PrimaryShard(cluster, current, number, cluster.readStats(current, number));
    }

    public long term() {
        return index.primaryTerms().get(number);
    }

    /**
     * Waits until no replica promotion can roll back anything that has been read through this object. That is the case
     * when the global checkpoint has passed the highest sequence number from the start of this call, under the same
     * primary term, node and history.
     *
     * <p>
     * It is not enough that the returned documents are below the checkpoint. A write above the checkpoint can hide an
     * older version of its document, which reappears if that write is rolled back.
     *
     * @return the primary with the statistics from the start of this call
     * @throws ClusterException if the primary has changed, so that the reads must be repeated, or if the checkpoint
     *     does not advance in time
     */
    public PrimaryShard awaitDurable() throws ClusterException, InterruptedException {
        return awaitDurable(Thread::sleep);
    }

    /** Like {@link #awaitDurable()}, for a caller that releases a resource while it waits. */
    public PrimaryShard awaitDurable(Pause pause) throws ClusterException, InterruptedException {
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
        var now = new PrimaryShard(cluster, cluster.state().reread(index), number, first);
        if (now.term() != term() || !last.node().equals(stats.node()) || !last.history().equals(stats.history())) {
            throw replaced();
        }
        return now;
    }

    /**
     * Returns whether the shard has reused sequence numbers, which happens when it starts from an older disk image.
     * Such a shard keeps its history UUID, but assigns old sequence numbers to new writes.
     *
     * @param knownTerm the primary term under which the shard was known to have the numbers up to {@code seqNo}
     */
    public boolean hasReused(long seqNo, long knownTerm) throws ClusterException {
        refresh();
        return term() < knownTerm || hasNewerWrite(seqNo, knownTerm);
    }

    /** Returns whether the newest searchable document up to this sequence number was written after this term. */
    public boolean hasNewerWrite(long seqNo, long knownTerm) throws ClusterException {
        return find(Searchable.query(SeqNoRange.upTo(seqNo)), 1, Map.of("sort", Searchable.bySeqNo("desc")), false)
                .stream()
                .anyMatch(hit -> hit.primaryTerm() > knownTerm);
    }

    /** Counts the searchable documents, without nested ones. */
    public long count() throws ClusterException {
        return search(Map.of("size", 0, "track_total_hits", true), false).at("/hits/total/value").asLong();
    }

    /** Makes all writes of this primary searchable, even if another shard of its index is lost. */
    public void refresh() throws ClusterException {
        if (cluster.refreshIfWhole(index, cluster.readActive(index))) {
            return;
        }
        // No API refreshes a single shard, but a get with refresh=true refreshes the shard of its document.
        var any = find(DocumentReader.ALL, 1, Map.of(), false);
        if (cluster.refusesNodePreference()) {
            // Without a node preference, a get could refresh another copy of the shard, and its response would not show
            // that.
            throw cannotRefresh();
        }
        var id = any.isEmpty() ? findAddress() : any.getFirst().documentId();
        var _ = MultiGet.withoutSource(cluster.index(index.name())).onNode(stats.node()).refreshing().get(List.of(id));
    }

    /** Finds an id and a routing value that map to this shard. The document need not exist. */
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
        String path = ReplicatedCluster.path(index.name()) + "/_search?" + OPTIONS + "&";
        var response = sendToNode(preference -> cluster.client().search(path + preference, request, mayBeLarge));
        return response.isPresent()
                ? cluster.index(index.name()).complete(response.get())
                : searchProvingNode(path + preferPrimary(), request, mayBeLarge);
    }

    JsonNode search(String path, Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        return cluster.index(index.name()).complete(cluster.client().search(path, request, mayBeLarge));
    }

    /**
     * Sends a request to the node of this primary. Returns empty if the cluster does not let a request choose its node.
     */
    Optional<ClusterResponse> sendToNode(Request request) throws ClusterException {
        if (cluster.refusesNodePreference()) {
            return Optional.empty();
        }
        var response = request.send(prefer("_only_nodes:" + stats.node()));
        if (response.errorType().equals(NodePreferenceException.TYPE)) {
            cluster.noteRefusedNodePreference();
            return Optional.empty();
        }
        return Optional.of(response);
    }

    /**
     * Returns the preference for whichever node is the primary. A node with a stale cluster state may route the request
     * to the wrong node, so use this with {@link #searchProvingNode}.
     */
    String preferPrimary() {
        return prefer("_primary");
    }

    private String prefer(String copy) {
        return "preference=_shards:" + number + "%7C" + copy;
    }

    /**
     * Searches, and verifies which node responded. It enables profiling, because only the profile names the node even
     * if there are no hits.
     *
     * @throws ClusterException also if the response did not come from the node of this primary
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
     * Reads the current versions of these documents, without their content. Documents that do not exist are omitted.
     *
     * @param maxHits the maximum number of hits per search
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

    /**
     * Reads documents with a search instead of a get, for a cluster that rejects a node preference. Unlike a get, a
     * search can prove which node responded, and after a refresh it finds the same documents.
     */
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
