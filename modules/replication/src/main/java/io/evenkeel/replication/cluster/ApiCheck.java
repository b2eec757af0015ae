package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.login.AwsRefusal;
import io.evenkeel.replication.rules.FailureCode;
import java.util.Map;

/**
 * Checks that a cluster has the APIs that replication needs, and that its access policy allows their HTTP methods. It
 * changes nothing, and needs no index and no privilege in the cluster.
 *
 * <p>
 * The point in time is the newest of these APIs in both engines, so it stands for all of them. Without this check, an
 * initial sync would succeed, and only the first search for deletes would fail.
 */
public record ApiCheck(ClusterClient cluster) {

    /** It does not exist, so a cluster that has the API responds with 404, or with 403 if it is secured. */
    private static final String INDEX = "evenkeel-api-check";

    /** @throws ClusterException with the code {@link FailureCode#UNSUPPORTED_CLUSTER} if the cluster lacks an API */
    public void requireApis() throws ClusterException {
        var _ = findApi();
    }

    /** Also requires the permission to close a point in time. A cluster allows only a few hundred open ones. */
    public void requireSource() throws ClusterException {
        requirePermitted(findApi().close(cluster, Map.of()));
    }

    public void requireTarget() throws ClusterException {
        requireSource();
        requirePermitted(cluster.send("PUT", Cluster.path(INDEX) + "/_settings", "{}"));
    }

    private PointInTimeApi findApi() throws ClusterException {
        for (var api : PointInTimeApi.values()) {
            var answer = api.open(cluster, INDEX, "keep_alive=1s");
            if (!PointInTimeApi.isUnknown(answer)) {
                requirePermitted(answer);
                return api;
            }
        }
        throw FailureCode.UNSUPPORTED_CLUSTER
                .exception(cluster.name() + " has no API for a point in time, which replication needs to find deletes."
                        + " Upgrade it to Elasticsearch 7.17 or OpenSearch 2.4, or to a later version");
    }

    /** The requests are wrong on purpose, so the errors with which the engine rejects them do not count. */
    private static void requirePermitted(Answer answer) throws ClusterException {
        if (answer.status() == 401 || answer.status() == 429 || answer.status() > 500
                || AwsRefusal.in(answer.status(), answer.body()).isPresent()) {
            throw answer.failure();
        }
    }
}
