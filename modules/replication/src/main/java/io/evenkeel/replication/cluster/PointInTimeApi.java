package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Sources;
import java.util.Map;

/** How each engine opens and closes a point in time. */
enum PointInTimeApi {

    ELASTICSEARCH("/_pit", "id"), OPENSEARCH("/_search/point_in_time", "pit_id");

    final String idField;
    private final String path;

    PointInTimeApi(String path, String idField) {
        this.path = path;
        this.idField = idField;
    }

    /**
     * Opens a point in time. The request must have no body, because an engine with mapping types would index the body
     * as a document.
     */
    ClusterResponse open(ClusterClient cluster, String index, String parameters) throws ClusterException {
        return cluster.send("POST", ReplicatedCluster.path(index) + path + "?" + parameters, "");
    }

    ClusterResponse close(ClusterClient cluster, Map<String, String> body) throws ClusterException {
        return cluster.send("DELETE", path, Sources.writeRequest(body));
    }

    /**
     * Returns whether the response means that the cluster lacks this API. Amazon OpenSearch Service responds with 401
     * to an API that it does not offer.
     */
    static boolean isUnknown(ClusterResponse response) {
        return response.status() == 400 || response.status() == 405
                || (response.status() == 401 && response.body().path("Message").asText().contains("is not allowed"));
    }
}
