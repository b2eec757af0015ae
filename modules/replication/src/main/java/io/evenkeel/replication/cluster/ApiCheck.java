package io.evenkeel.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.AwsRefusal;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import java.util.List;
import java.util.Map;

/**
 * Checks that a cluster has the APIs that replication needs, and that its access policy allows their HTTP methods. The
 * check changes nothing, and needs no index and no privilege in the cluster.
 *
 * <p>
 * The point in time API is the newest of these APIs in both engines, so it serves as a test for all of them. Without
 * this check, an initial sync would succeed, and only the first delete search would fail.
 */
public record ApiCheck(ClusterClient cluster) {

    /**
     * The index name for the test requests, which must not exist. A cluster that has the point in time API responds
     * with 404, or with 403 if security is enabled.
     */
    private static final String INDEX = "evenkeel-api-check";

    /**
     * Checks that the cluster offers the APIs that replication needs.
     *
     * @throws ClusterException with the code {@link FailureCode#UNSUPPORTED_CLUSTER} if the cluster lacks an API
     */
    public void requireApis() throws ClusterException {
        var _ = findApi();
    }

    /**
     * Checks the APIs, and the permission to close a point in time. Without that permission, replication would soon
     * reach the limit of a few hundred open ones.
     */
    public void requireSource() throws ClusterException {
        requirePermitted(findApi().close(cluster, Map.of()));
    }

    /** Runs the checks for a source, and also checks that the access policy allows {@code PUT}. */
    public void requireTarget() throws ClusterException {
        requireSource();
        requirePermitted(cluster.send("PUT", ReplicatedCluster.path(INDEX) + "/_settings", "{}"));
    }

    private PointInTimeApi findApi() throws ClusterException {
        for (var api : PointInTimeApi.values()) {
            var response = api.open(cluster, INDEX, "keep_alive=1s");
            if (!PointInTimeApi.isUnknown(response)) {
                requirePermitted(response);
                return api;
            }
        }
        throw FailureCode.UNSUPPORTED_CLUSTER
                .exception(cluster.name() + " has no API for a point in time, which replication needs to find deletes."
                        + " Upgrade it to Elasticsearch 7.17 or OpenSearch 2.4, or to a later version");
    }

    /**
     * Fails only if the test request did not get through to Elasticsearch or OpenSearch. The test requests are invalid
     * on purpose, so the errors with which the engine itself rejects them are ignored.
     */
    private static void requirePermitted(ClusterResponse response) throws ClusterException {
        if (response.status() == 401 || response.status() == 429 || response.status() > 500
                || AwsRefusal.in(response.status(), response.body()).isPresent()) {
            throw response.failure();
        }
    }

    /**
     * Checks that an upsert can create a document in a backing index, which no engine promises. The document of the
     * check is invalid, so the shard rejects it only after the request has passed all other checks.
     *
     * @return false if the response shows nothing, as when the index is blocked
     * @throws ClusterException also if the engine rejects such upserts
     */
    boolean requireUpserts(IndexMetadata generation) throws ClusterException {
        var write = new Write(INDEX, null, "{\"_id\": 1}".getBytes(UTF_8), new Write.Absent());
        var item = cluster
                .send("POST",
                        ReplicatedCluster.path(generation.name()) + "/_bulk?pipeline=_none&timeout=10s&"
                                + WriteAttempts.OWN_FILTER + ",error,items",
                        new BulkRequest(List.of(write), generation.name(), false).body())
                .orThrow()
                .at("/items/0/update");
        var response = new ClusterResponse(item.path("status").asInt(), item);
        if (response.status() == 400 && !response.errorType().equals("mapper_parsing_exception")) {
            throw FailureCode.UNSUPPORTED_INDEX.exception(
                    cluster.name() + " accepts no upsert in a generation of a data stream, and responds with "
                            + response.error() + ". Write its logs through the queue, with mode: append");
        }
        return response.status() == 400;
    }
}
