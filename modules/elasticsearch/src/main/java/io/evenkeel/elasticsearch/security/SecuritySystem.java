package io.evenkeel.elasticsearch.security;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.AwsRefusal;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;

/** What authenticates the users of a cluster. */
public enum SecuritySystem {
    ELASTICSEARCH,
    /** The security plugin, which Amazon calls fine-grained access control. */
    OPENSEARCH,
    /** A proxy or a plugin that serves the API of neither engine. */
    OTHER,
    /** Also a domain of Amazon OpenSearch Service that only an access policy protects. */
    NONE;

    /** The endpoint of Elasticsearch that describes the caller. It needs no privilege. */
    public static final String AUTHENTICATE = "/_security/_authenticate";
    /** The same for OpenSearch. */
    public static final String AUTHINFO = "/_plugins/_security/authinfo";
    /** The prefix of the endpoints with which OpenSearch manages users and roles. */
    public static final String OPENSEARCH_API = "/_plugins/_security/api/";

    /**
     * Detects the system of a cluster that accepts the credentials of this client.
     *
     * @throws ClusterException if the cluster is busy or does not respond
     */
    public static SecuritySystem of(ClusterClient cluster) throws ClusterException {
        if (requireAvailable(cluster.get(AUTHENTICATE)).body().path("roles").isArray()) {
            return ELASTICSEARCH;
        }
        if (requireAvailable(cluster.get(AUTHINFO)).body().path("roles").isArray()) {
            return OPENSEARCH;
        }
        if (cluster.auth().signs() || cluster.auth().equals(RequestCredentials.NONE)) {
            return NONE;
        }
        var anonymous = requireAvailable(cluster.get("/_cluster/health?local=true", RequestCredentials.NONE));
        return anonymous.isSuccess() || AwsRefusal.in(anonymous.status(), anonymous.body()).isPresent() ? NONE : OTHER;
    }

    /**
     * Throws only if the cluster is busy or unavailable. Without security, each engine rejects the security APIs with
     * another error, and one of them with status 500.
     */
    public static ClusterResponse requireAvailable(ClusterResponse response) throws ClusterException {
        if (response.status() == 429 || response.status() > 501) {
            throw response.failure();
        }
        return response;
    }
}
