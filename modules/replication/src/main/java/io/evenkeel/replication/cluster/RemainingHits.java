package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.BatchSizer;
import io.evenkeel.elasticsearch.index.Listing;
import io.evenkeel.elasticsearch.index.SizeScript;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.replication.rules.Hit;
import java.util.List;
import java.util.Map;

/**
 * The documents of a shard that match a query, in the order of their sequence numbers.
 *
 * @param source the value of {@code _source} in a search for their content
 */
record RemainingHits(ClusterClient cluster, Searchable shard, Map<String, ?> query, Object source)
        implements BatchSizer.Remaining<Long> {

    @Override
    public boolean canMeasure() {
        return cluster.mayRunScripts();
    }

    @Override
    public Listing<Long> list(int limit) throws ClusterException {
        var request = Map.of("query", query, "size", limit, "sort", Searchable.bySeqNo("asc"), "stored_fields",
                "_none_", "track_total_hits", false);
        var measured = SizeScript.measureEach(cluster, request, measuring -> shard.search(measuring, false));
        if (measured.isEmpty()) {
            return Listing.unmeasured(seqNos(shard.search(request, false).at("/hits/hits").valueStream().toList()));
        }
        return Listing.measured(seqNos(measured.get()), measured.get().stream().map(SizeScript::bytesOf).toList(),
                source.equals(Storage.wholeSource(true)));
    }

    private static List<Long> seqNos(List<JsonNode> hits) {
        return hits.stream().map(hit -> hit.at("/sort/0").asLong()).toList();
    }

    @Override
    public List<Integer> sample(List<Long> seqNos) throws ClusterException {
        return and(Map.of("terms", Map.of("_seq_no", seqNos))).read(seqNos.size()).stream().map(Hit::bytes).toList();
    }

    /** Returns those of the documents that also match this query. */
    RemainingHits and(Map<String, ?> filter) {
        return new RemainingHits(cluster, shard, Map.of("bool", Map.of("filter", List.of(query, filter))), source);
    }

    /** Reads the first documents. */
    List<Hit> read(int size) throws ClusterException {
        return shard.find(query, size, Map.of("sort", Searchable.bySeqNo("asc"), "_source", source), size == 1);
    }

    RemainingHits withoutContent() {
        return new RemainingHits(cluster, shard, query, false);
    }
}
