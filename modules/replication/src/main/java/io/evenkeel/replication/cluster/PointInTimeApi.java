package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.client.ClusterClient;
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

    /** The request must have no body, because an engine with mapping types would store that as a document. */
    Answer open(ClusterClient cluster, String index, String parameters) throws ClusterException {
        return cluster.send("POST", Cluster.path(index) + path + "?" + parameters, "");
    }

    Answer close(ClusterClient cluster, Map<String, String> body) throws ClusterException {
        return cluster.send("DELETE", path, Sources.writeRequest(body));
    }

    /** Whether the cluster lacks the API. Amazon responds with 401 to an API that it does not offer. */
    static boolean isUnknown(Answer answer) {
        return answer.status() == 400 || answer.status() == 405
                || (answer.status() == 401 && answer.body().path("Message").asText().contains("is not allowed"));
    }
}
