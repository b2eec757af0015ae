package io.evenkeel.probe.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.ClusterIdentity.Origin;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeResponse;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The responses of one node to the three requests of a cluster probe.
 *
 * @param first its first search, which is what a client gets
 * @param best the better one of the first search and its last retry
 */
record NodeAnswers(TestSearch first, TestSearch best, ProbeResponse health, ProbeResponse state,
        ClusterIdentity known) {

    String url() {
        return first.url();
    }

    ProbeResponse canary() {
        return best.response();
    }

    NodeAnswers withBest(TestSearch other) {
        return !other.isCongested() && other.proof().compareTo(best.proof()) >= 0
                ? new NodeAnswers(first, other, health, state, known)
                : this;
    }

    boolean responded() {
        return needsLogin() || canary() instanceof ProbeResponse.Response || health instanceof ProbeResponse.Response
                || state instanceof ProbeResponse.Response;
    }

    boolean needsLogin() {
        return canary().equals(ProbeResponse.NEEDS_LOGIN);
    }

    boolean hasNoAddress() {
        return failed(canary(), FailureReason.ADDRESS);
    }

    /**
     * The same responses from a node's own address. If it closes one connection after the other, a process listens
     * there and refuses this client. A node that dies resets open connections too, but refuses the next one.
     */
    NodeAnswers atOwnAddress() {
        if (!Stream.of(canary(), health, state).allMatch(response -> failed(response, FailureReason.RESET))) {
            return this;
        }
        var closed = new ProbeResponse.Failed(FailureReason.OTHER,
                "the node closes each connection, as its IP filter does if it denies the agent");
        var search = new TestSearch(url(), closed, first.latency());
        return new NodeAnswers(search, search, closed, closed, known);
    }

    private static boolean failed(ProbeResponse response, FailureReason reason) {
        return response instanceof ProbeResponse.Failed failed && failed.reason() == reason;
    }

    Origin origin() {
        return known.origin(Elasticsearch.clusterUuid(stateBody()));
    }

    Proof canaryProof() {
        var proof = best.proof();
        return proof == Proof.ALIVE && hasNoShards() ? Proof.FAILED : proof;
    }

    /**
     * What these responses prove about a load balancer. If Elasticsearch answered one of them, the search may only have
     * met a dead node. Another cluster proves nothing about this one.
     */
    Proof endpointProof() {
        boolean forwards = status() != HealthStatus.UNKNOWN || masterSeen() != Master.UNKNOWN;
        return origin() != Origin.OWN || (forwards && canaryProof().isOutage()) ? Proof.NOTHING : canaryProof();
    }

    /** Empty if this cluster served the search. */
    Optional<String> endpointProblem() {
        if (origin() != Origin.OWN) {
            return Optional.of(url() + " leads to another cluster");
        }
        return canaryProof() == Proof.SERVED ? Optional.empty() : Optional.of(url() + " fails: " + searchProblem());
    }

    /** Whether no index has a single shard left, so that not only the canary fails. */
    private boolean hasNoShards() {
        return health instanceof ProbeResponse.Response(_, String body)
                && Json.tree(body).path("active_primary_shards").asInt(1) == 0;
    }

    HealthStatus status() {
        return Elasticsearch.status(health);
    }

    Master masterSeen() {
        return Elasticsearch.master(state);
    }

    /** Version of the node's cluster state. Of two lists of members, that with the higher version is newer. */
    long stateVersion() {
        return stateBody().path("version").asLong();
    }

    /** Names of the cluster's members; empty without a response. */
    SortedSet<String> members() {
        var names = new TreeSet<String>();
        for (var node : stateBody().path("nodes").properties()) {
            names.add(known.nodeName(node.getKey(), node.getValue().path("name").asText()));
        }
        return names;
    }

    private JsonNode stateBody() {
        return Json.tree(state instanceof ProbeResponse.Response response ? response.body() : "");
    }

    /** Why the search failed, or why the status of the cluster is not known; empty if neither is so. */
    Optional<String> problem() {
        if (canaryProof() != Proof.SERVED) {
            return Optional.of(searchProblem());
        }
        return Stream.of(health, state)
                .filter(response -> Elasticsearch.proof(response) == Proof.ALIVE)
                .findFirst()
                .map(response -> "status not reported: " + Elasticsearch.problem(response));
    }

    private String searchProblem() {
        return canary() instanceof ProbeResponse.Response(int status, _) && status == 200
                ? "incomplete search result"
                : Elasticsearch.problem(canary());
    }
}
