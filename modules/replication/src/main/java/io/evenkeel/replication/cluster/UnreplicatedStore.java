package io.evenkeel.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.index.ShardResponses;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The hidden index in which a cluster keeps its unreplicated writes. They do not expire. */
public record UnreplicatedStore(Cluster cluster) {

    /** As text, a larger document would not fit into an answer. */
    private static final int LARGEST_DOCUMENT = 20 << 20;

    private static final String PATH = Cluster.path(Registry.UNREPLICATED);
    private static final String MAPPING = """
            {"dynamic": false, "properties": {"service": {"type": "keyword"}}}""";
    private static final int PAGE = 1_000;

    @FunctionalInterface
    public interface Visitor {
        /** @param stored the document that has the write, for {@link #remove} */
        void visit(Hit stored, UnreplicatedWrite write) throws ClusterException, InterruptedException;
    }

    /** False if the document is too large, or is not JSON in UTF-8. */
    public static boolean canSave(Hit document) {
        return document.source() != null && document.source().length <= LARGEST_DOCUMENT;
    }

    /**
     * The same for each version of a document, so a new attempt overwrites what an aborted one has saved.
     *
     * @param fork the sequence number up to which the shard was copied
     */
    public static String key(IndexMetadata index, int shard, long fork, Hit document) {
        return UUID.nameUUIDFromBytes((index.uuid() + "/" + shard + "/" + fork + "/" + document.id()).getBytes(UTF_8))
                .toString();
    }

    /** @param writes by a key that is the same if a rewind is repeated */
    public void save(Map<String, UnreplicatedWrite> writes) throws ClusterException {
        if (writes.isEmpty()) {
            return;
        }
        StateStore.createIndex(cluster.client(), Registry.UNREPLICATED, MAPPING);
        var request = new BulkRequest(writes.entrySet()
                .stream()
                .map(each -> new Write(each.getKey(), null, StoredJson.write(each.getValue()),
                        new Write.Version(each.getValue().savedAt().toEpochMilli())))
                .toList(), Registry.UNREPLICATED, false);
        var answer =
                cluster.client().send("POST", PATH + "/_bulk?pipeline=_none&refresh=true&timeout=10s", request.body());
        answer.orThrow();
        if (!request.evaluate(answer).stream().allMatch(WriteOutcome::isTaken)) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not saved all unreplicated writes: "
                    + answer.body().findPath("error").path("type").asText());
        }
    }

    public long count(ServiceId service) throws ClusterException {
        var answer = cluster.client()
                .search(PATH + "/_search?" + Searchable.OPTIONS,
                        Map.of("query", query(service), "size", 0, "track_total_hits", true), false);
        return answer.isIndexNotFound()
                ? 0
                : ShardResponses.requireAll(answer, Registry.UNREPLICATED).at("/hits/total/value").asLong();
    }

    /** In the order in which they were saved. */
    public void forEach(ServiceId service, Visitor visitor) throws ClusterException, InterruptedException {
        var index = cluster.readCatalog(Registry.UNREPLICATED).indices().get(Registry.UNREPLICATED);
        if (index == null) {
            return;
        }
        var shard = Primary.read(cluster, index, 0);
        refresh();
        Pager.forDocuments(cluster)
                .visit(shard, query(service), SeqNoRange.upTo(shard.stats().maxSeqNo()), PAGE, true, page -> {
                    for (var hit : page) {
                        visitor.visit(hit, parse(hit));
                    }
                });
    }

    private UnreplicatedWrite parse(Hit hit) throws ClusterException {
        return StoredJson.read(hit.source(), UnreplicatedWrite.class,
                hit.id() + " of " + Registry.UNREPLICATED + " in " + cluster.client().name());
    }

    /**
     * Removes a saved write, unless another process has removed or replaced it. {@link #count} shows that after the
     * next refresh. The id is sent in the body, because in a URL a forged one could lead to another index.
     */
    public void remove(Hit stored) throws ClusterException {
        var delete = new Write(stored.id(), null, null, new Write.Unchanged(stored.seqNo(), stored.primaryTerm()));
        var item = cluster.client()
                .send("POST", PATH + "/_bulk?timeout=10s",
                        new BulkRequest(List.of(delete), Registry.UNREPLICATED, false).body())
                .orThrow()
                .at("/items/0/delete");
        int status = item.path("status").asInt();
        if (status != 404 && status != 409) {
            new Answer(status, item, cluster.client().name()).orThrow();
        }
    }

    public void refresh() throws ClusterException {
        var answer = cluster.client().send("POST", PATH + "/_refresh", "");
        if (!answer.isIndexNotFound()) {
            ShardResponses.requireAll(answer, Registry.UNREPLICATED);
        }
    }

    private static Map<String, ?> query(ServiceId service) {
        return Map.of("term", Map.of("service", service.value()));
    }
}
