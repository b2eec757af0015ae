package io.evenkeel.probe.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.probe.testing.FakeElasticsearch;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What people report who run Elasticsearch or OpenSearch, most of them on AWS. Each link leads to the report. */
@Tag("slow")
class ReportedCasesTest {

    private static final Duration MINUTES = Duration.ofMinutes(5);

    /** A search that the cluster refuses to protect itself. */
    record Refused(int status, String cause, String body) {}

    static List<Refused> refusedBecauseOfLoad() {
        return List.of(
                // https://github.com/opensearch-project/documentation-website/pull/1790
                new Refused(500, "task_cancelled_exception", """
                        {"error": {"root_cause": [{"type": "task_cancelled_exception", "reason": "cpu usage exceeded"}],
                          "type": "search_phase_execution_exception", "reason": "all shards failed", "phase": "query",
                          "failed_shards": [{"shard": 0, "reason": {"type": "task_cancelled_exception"}}]},
                         "status": 500}"""),
                // https://github.com/elastic/elasticsearch/issues/38586
                new Refused(503, "es_rejected_execution_exception", """
                        {"error": {"root_cause": [], "type": "search_phase_execution_exception", "reason": "",
                          "phase": "fetch", "failed_shards": [],
                          "caused_by": {"type": "es_rejected_execution_exception", "reason": "fetch phase"}},
                         "status": 503}"""),
                // https://github.com/openfoodfacts/openfoodfacts-infrastructure/issues/130
                new Refused(429, "circuit_breaking_exception", """
                        {"error": {"root_cause": [{"type": "circuit_breaking_exception", "reason": "Data too large"}],
                          "type": "circuit_breaking_exception", "reason": "Data too large"}, "status": 429}"""),
                // Amazon OpenSearch Service, in its guide to troubleshooting.
                new Refused(403, "403", "403 Request throttled due to too many requests /canary/_search"),
                new Refused(429, "429", "429 Too Many Requests /canary/_search"));
    }

    @ParameterizedTest
    @MethodSource("refusedBecauseOfLoad")
    void aClusterThatProtectsItselfFromLoadPagesAndMovesNothing(Refused refused) {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.each(node -> node.canary(refused.status(), refused.body()));
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.OVERLOADED);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(world.primary).lines().toString()).contains(refused.cause());
            assertThat(world.requests).isEmpty();
        }
    }

    /** https://github.com/elastic/elasticsearch-py/issues/1911 */
    @Test
    void aClusterThatExpectsTlsFromNowOnPagesAndMovesNothing() throws IOException {
        var secured = new ArrayList<RawServer>();
        try (var world = new CaseWorld().pass(MINUTES)) {
            for (var node : world.primary.nodes) {
                int port = node.port();
                node.close();
                secured.add(RawServer.expectingTls(port));
            }
            world.confirm(world.primary, Duration.ofSeconds(5)).pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(world.primary).lines().toString()).contains("expects https");
            assertThat(world.requests).isEmpty();
        } finally {
            for (var server : secured) {
                server.close();
            }
        }
    }

    /** https://github.com/wazuh/wazuh/issues/26872 */
    @Test
    void aClusterWhoseSecurityPluginNeverStartsHasFailed() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            String body = "OpenSearch Security not initialized.";
            world.primary.each(node -> node.canary(503, body).healthBody(503, body).state(503, body).local(503, body));
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
        }
    }

    /** https://github.com/opensearch-project/OpenSearch/issues/20622 */
    @Test
    void oneIndexWithoutShardsIsNoOutage() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.refuseSearches(503, "search_phase_execution_exception", "all shards failed");
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.DEGRADED);
            assertThat(world.requests).isEmpty();
        }
    }

    /** https://github.com/sous-chefs/elasticsearch/issues/70 */
    @Test
    void aLoadBalancerWhoseHealthCheckCannotAuthenticateIsNoOutage() {
        try (var world = new CaseWorld(); var balancer = new FakeElasticsearch()) {
            world.primary.seed(balancer.url());
            world.pass(MINUTES);
            String body = "<html>503 Service Temporarily Unavailable</html>";
            balancer.canary(503, body).healthBody(503, body).state(503, body);
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.HEALTHY);
            assertThat(world.requests).isEmpty();
        }
    }

    /** https://github.com/elastic/elasticsearch/issues/19842 */
    @Test
    void aClusterThatFindsNoMasterKeepsItsSearches() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            String body = FakeCluster.error(503, "master_not_discovered_exception", "");
            world.primary.each(node -> node.state(503, body).health(200, "red"));
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.QUORUM_LOST);
            assertThat(world.requests).isEmpty();
        }
    }
}
