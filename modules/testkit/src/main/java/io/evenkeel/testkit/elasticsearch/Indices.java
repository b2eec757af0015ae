package io.evenkeel.testkit.elasticsearch;

import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Helpers that create, fill and query the indices of test clusters. */
public final class Indices {

    public static final String CANARY_INDEX = "evenkeel-canary";
    /** The external index. Applications write it directly. */
    public static final String ORDERS_INDEX = "orders";
    /** The replicated indices. Applications write them directly too. */
    public static final String REPLICATED_INDICES = "shop-*";
    /** The queued index. */
    public static final String PRODUCTS_INDEX = "products";
    /** The indices of drills: for replicated writes, and for queued ones. */
    public static final String DRILL_INDEX = "evenkeel-drill";
    public static final String QUEUED_DRILL_INDEX = "evenkeel-drill-queued";
    /** For a client that is compared with Evenkeel's. Evenkeel does not check it. */
    public static final String COMPARED_DRILL_INDEX = "evenkeel-drill.compared";
    public static final String REPOSITORY = "backups";
    public static final String TIME_FIELD = "at";

    private static final List<String> ALL =
            List.of(CANARY_INDEX, PRODUCTS_INDEX, ORDERS_INDEX, DRILL_INDEX, QUEUED_DRILL_INDEX, COMPARED_DRILL_INDEX);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

    private Indices() {}

    /** The canary index, a few products to search for, and a first order. */
    public static void fill(URI node, int replicas) {
        // The default of one replica would leave a single node yellow. Copies get the same setting from LabConfig.
        call(node, "PUT", "/_index_template/replicated", """
                {"index_patterns": ["%s", "%s", "%s"], "template": {"settings": {"auto_expand_replicas": "0-1",
                  "index.unassigned.node_left.delayed_timeout": "1s"}}}""".formatted(REPLICATED_INDICES, DRILL_INDEX,
                COMPARED_DRILL_INDEX));
        ALL.parallelStream().forEach(index -> create(node, index, replicas));
        call(node, "PUT", "/" + CANARY_INDEX + "/_doc/1?refresh=true", "{\"canary\": true}");
        writeOrder(node, "first", Instant.parse("2026-01-01T00:00:00Z"));
        for (int i = 1; i <= 5; i++) {
            call(node, "PUT", "/products/_doc/" + i + "?refresh=true", "{\"name\": \"product " + i + "\"}");
        }
    }

    public static void create(URI node, String index, int replicas) {
        // Allocate the shards of a lost node at once. The default waits a minute for the node to return.
        call(node, "PUT", "/" + index, """
                {"settings": {"number_of_shards": 1, "number_of_replicas": %d,
                              "index.unassigned.node_left.delayed_timeout": "1s"},
                 "mappings": {"properties": {"%s": {"type": "date"}}}}""".formatted(replicas, TIME_FIELD));
    }

    /** Gives a cluster the lab's snapshot repository. */
    public static void registerRepository(URI node) {
        call(node, "PUT", "/_snapshot/" + REPOSITORY + "?verify=false",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"lab\"}}");
    }

    /** Returns when the snapshot is complete. */
    public static void takeSnapshot(URI node) {
        registerRepository(node);
        call(node, "PUT",
                "/_snapshot/" + REPOSITORY + "/at-" + Instant.now().getEpochSecond() + "?wait_for_completion=true",
                "{\"indices\": \"" + String.join(",", ALL) + "\", \"include_global_state\": false}");
    }

    /** Returns when the order can be searched. */
    public static void writeOrder(URI node, String id, Instant at) {
        call(node, "PUT", "/" + ORDERS_INDEX + "/_doc/" + id + "?refresh=true",
                "{\"%s\": \"%s\"}".formatted(TIME_FIELD, at));
    }

    /** Puts a copy of each shard on every data node. */
    public static void spread(URI node) {
        call(node, "PUT",
                "/" + String.join(",", ALL) + "," + REPLICATED_INDICES
                        + ",evenkeel-*/_settings?expand_wildcards=open,hidden",
                "{\"index.auto_expand_replicas\": \"0-all\"}");
    }

    /** Creates an index whose shard can't be allocated. The cluster turns red, but everything else works. */
    public static void createUnassignable(URI node, String index) {
        call(node, "PUT", "/" + index + "?wait_for_active_shards=0", """
                {"settings": {"number_of_shards": 1, "number_of_replicas": 0,
                 "index.routing.allocation.require._name": "nowhere"}}""");
    }

    public static void delete(URI node, String index) {
        call(node, "DELETE", "/" + index, "");
    }

    /** Returns the body of the response. */
    public static String call(URI node, String method, String path, String body) {
        var response = send(node, method, path, body);
        if (response.statusCode() / 100 != 2) {
            throw new LabException(
                    method + " " + path + " on " + node + ": " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    /** As {@link #call}, but returns an error response instead of throwing. */
    public static HttpResponse<String> send(URI node, String method, String path, String body) {
        try (var http = NodeCredentials.http().build()) {
            var request = HttpRequest.newBuilder(node.resolve(path))
                    .timeout(ANSWER_WITHIN)
                    .header("Authorization", NodeCredentials.HEADER)
                    .header("Content-Type", "application/json")
                    .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                    .build();
            return http.send(request, BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new LabException(method + " " + path + " on " + node + ": " + failed, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", interrupted);
        }
    }
}
