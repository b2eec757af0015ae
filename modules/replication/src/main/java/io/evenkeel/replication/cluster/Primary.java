package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.SeqNoRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The primary of a shard, as it was at one moment. Reads go to its node. */
public record Primary(Cluster cluster, IndexMetadata index, int number, ShardStats stats) implements Searchable {

    /** An asynchronous translog moves the checkpoint every 5 s, and a master removes a dead replica within 30 s. */
    private static final Duration DURABLE_WITHIN = Duration.ofSeconds(40);
    private static final Duration POLL = Duration.ofMillis(20);
    /** So many attempts miss a shard with a chance of one in 500 million. */
    private static final int ROUTINGS_PER_SHARD = 20;

    /** Waits between two polls. */
    @FunctionalInterface
    public interface Pause {
        void take(Duration length) throws InterruptedException;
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
        throw FailureCode.TRANSIENT.exception("shard " + number + " cannot be refreshed while another one is lost");
    }

    public ClusterException replaced() {
        return FailureCode.TRANSIENT.exception("shard " + number + " has a new primary in " + cluster.client().name());
    }

    @Override
    public JsonNode search(Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        return search(Cluster.path(index.name()) + "/_search?" + OPTIONS + "&" + preference(), request, mayBeLarge);
    }

    JsonNode search(String path, Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        return cluster.index(index.name()).complete(cluster.client().search(path, request, mayBeLarge));
    }

    String preference() {
        return "preference=_shards:" + number + "%7C_only_nodes:" + stats.node();
    }

    /** In real time, and without their content. It leaves out those that do not exist. */
    public Map<String, Hit> get(List<DocumentId> ids) throws ClusterException {
        return MultiGet.withoutSource(cluster.index(index.name()))
                .onNode(stats.node())
                .get(ids)
                .values()
                .stream()
                .map(Searchable::hit)
                .collect(Collectors.toMap(Hit::id, hit -> hit, (first, _) -> first));
    }
}
