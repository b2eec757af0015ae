package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One shard that can be searched, either live or at a point in time. A search returns a complete result or fails. */
public interface Searchable {

    String OPTIONS = "allow_partial_search_results=false&request_cache=false";

    /**
     * Sends a search request to this shard, and returns the response body.
     *
     * @param mayBeLarge allows a response of 32 MiB instead of 8 MiB
     */
    JsonNode search(Map<String, ?> request, boolean mayBeLarge) throws ClusterException;

    default List<Hit> find(Map<String, ?> query, int size, Map<String, ?> options, boolean mayBeLarge)
            throws ClusterException {
        var request = new HashMap<String, Object>(Map.of("query", query, "size", size, "_source", false, "version",
                true, "seq_no_primary_term", true, "track_total_hits", false));
        request.putAll(options);
        return search(request, mayBeLarge).at("/hits/hits").valueStream().map(Searchable::hit).toList();
    }

    /**
     * Returns a sort by sequence number. It sets {@code unmapped_type}, because an index that has never had a document
     * may have no mapping, and then lacks even this field.
     *
     * @param order {@code asc} or {@code desc}
     */
    static Map<String, ?> bySeqNo(String order) {
        return Map.of("_seq_no", Map.of("order", order, "unmapped_type", "long"));
    }

    static Map<String, ?> query(SeqNoRange range) {
        return Map.of("range", Map.of("_seq_no", Map.of("gt", range.after(), "lte", range.upTo())));
    }

    static Map<String, ?> anyOf(List<SeqNoRange> ranges) {
        var joined = new ArrayList<SeqNoRange>();
        for (var range : ranges) {
            boolean follows = !joined.isEmpty() && joined.getLast().upTo() == range.after();
            joined.add(follows ? new SeqNoRange(joined.removeLast().after(), range.upTo()) : range);
        }
        return Map.of("bool", Map.of("should", joined.stream().map(Searchable::query).toList()));
    }

    static Map<String, ?> query(List<String> ids) {
        return Map.of("ids", Map.of("values", ids));
    }

    static Hit hit(JsonNode document) {
        return new Hit(document.path("_id").asText(), document.path("_routing").textValue(),
                document.path("_seq_no").asLong(), document.path("_primary_term").asLong(),
                document.path("_version").asLong(),
                document.path("_source") instanceof BinaryNode bytes ? bytes.binaryValue() : null);
    }
}
