package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Measures documents inside the cluster, which holds only one of them in its heap at a time. No API returns the size of
 * a document, so this needs a cluster that runs inline Painless scripts.
 */
public final class SizeScript {

    private static final String FIELD = "evenkeel_bytes";
    /**
     * Reads the stored bytes. {@code params._source} would parse the document, which can take many times its size. An
     * index with a synthetic or disabled {@code _source} stores no bytes.
     */
    private static final Map<String, ?> SCRIPT = Map.of("script", Map.of("source",
            "def stored = params._fields['_source'].value; return stored == null ? -1 : stored.length;"));

    /** Sends a search, and returns the body of its complete response. */
    @FunctionalInterface
    public interface Search {
        JsonNode send(Map<String, ?> request) throws ClusterException;
    }

    private SizeScript() {}

    /** The sum of the sizes of some documents. */
    record Total(long documents, long bytes) {}

    /** Adds the script to a search, and returns the hits. Returns empty if the cluster has not run the script. */
    public static Optional<List<JsonNode>> measureEach(ClusterClient cluster, Map<String, ?> request, Search search) {
        var measuring = new HashMap<String, Object>(request);
        measuring.put("script_fields", Map.of(FIELD, SCRIPT));
        return attempt(cluster, measuring, search).map(response -> response.at("/hits/hits").valueStream().toList());
    }

    /**
     * Measures the matching documents together, which is cheaper than a hit with an id for each. Returns empty if the
     * cluster has not run the script, or a document has no stored content.
     */
    static Optional<Total> measureAll(ClusterClient cluster, Map<String, ?> query, Search search) {
        var request = Map.of("query", query, "size", 0, "track_total_hits", false, "aggs",
                Map.of(FIELD, Map.of("stats", SCRIPT)));
        var stats = attempt(cluster, request, search).orElse(MissingNode.getInstance()).at("/aggregations/" + FIELD);
        return stats.path("min").asLong(-1) < 0
                ? Optional.empty()
                : Optional.of(new Total(stats.path("count").asLong(), stats.path("sum").asLong()));
    }

    private static Optional<JsonNode> attempt(ClusterClient cluster, Map<String, ?> request, Search search) {
        if (!cluster.mayRunScripts()) {
            return Optional.empty();
        }
        try {
            return Optional.of(search.send(request));
        } catch (ClusterException _) {
            // A limit on scripts, a proxy or a timeout must not stop the reader. If the failure is not about the
            // script, the reader's next request reports it.
            return Optional.empty();
        }
    }

    /** Returns the size in bytes of the document of a hit, or empty if it has no stored content. */
    public static OptionalInt bytesOf(JsonNode hit) {
        int bytes = hit.path("fields").path(FIELD).path(0).asInt(-1);
        return bytes < 0 ? OptionalInt.empty() : OptionalInt.of(bytes);
    }
}
