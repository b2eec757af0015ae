package io.evenkeel.probe.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.probe.testing.Certificate;
import io.evenkeel.probe.testing.FakeElasticsearch;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an agent cannot judge, or what Elasticsearch only refuses to it, is never an outage. */
@Tag("slow")
class ObserverCasesTest {

    private static final Duration MINUTES = Duration.ofMinutes(5);

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"400 | index_closed_exception | closed",
            "404 | index_not_found_exception | no such index [canary]",
            "401 | security_exception | unable to authenticate", "403 | security_exception | unauthorized for API key",
            "403 | cluster_block_exception | index [canary] blocked by: [FORBIDDEN/4/index closed]",
            "503 | search_phase_execution_exception | Search rejected due to missing shards [[canary][0]]"})
    void aRefusedCanaryIsDegradedAndTheAlertNamesTheReason(int status, String type, String reason) {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.refuseSearches(status, type, reason);
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.DEGRADED);
            assertThat(world.alert(world.primary).lines().toString())
                    .contains("HTTP " + status + " " + type + ", " + reason);
            assertThat(world.requests).isEmpty();
        }
    }

    @Test
    void aRenewedCertificateThatTheAgentsDoNotTrustPagesAndMovesNothing(@TempDir Path directory) throws Exception {
        var old = Certificate.make(directory, "old", "ip:127.0.0.1");
        try (var world = new CaseWorld(Optional.of(old)).pass(MINUTES)) {
            assertThat(world.state(world.primary)).isEqualTo(ClusterState.HEALTHY);

            var renewed = Certificate.make(directory, "new", "ip:127.0.0.1");
            world.primary.each(node -> node.renew(renewed));
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(world.primary).lines().toString()).contains("TLS, SSLHandshakeException",
                    "PKIX path");
            assertThat(world.requests).isEmpty();
        }
    }

    @Test
    void aClusterThatRejectsEverySearchPagesAndMovesNothing() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.refuseSearches(429, "search_phase_execution_exception", "all shards failed");
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.OVERLOADED);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            world.primary.nodes.getFirst().close();
            world.pass(Duration.ofMinutes(20));
            assertThat(world.requests).isEmpty();
        }
    }

    @Test
    void aStandbyWithAnExpiredLicenceTakesOver() {
        try (var world = new CaseWorld()) {
            String expired = FakeCluster.error(403, "security_exception", "current license is non-compliant");
            world.standby.each(node -> node.local(403, expired).healthBody(403, expired).state(403, expired));
            world.pass(MINUTES);

            assertThat(world.state(world.standby)).isEqualTo(ClusterState.DEGRADED);
            assertThat(world.alert(world.standby).lines().toString()).contains("HTTP 403 security_exception",
                    "license");
            world.primary.kill();
            world.pass(MINUTES);
            assertThat(world.requests).extracting(ActionRequest::command)
                    .hasSize(1)
                    .hasOnlyElementsOfType(Command.FailOver.class);
        }
    }

    @Test
    void aSearchThatWorksThroughALoadBalancerProvesThatClientsAreServed() {
        try (var world = new CaseWorld().pass(MINUTES); var balancer = new FakeElasticsearch()) {
            world.primary.urls.add(balancer.url());
            world.primary.kill();
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isNotEqualTo(ClusterState.FAILED);
            assertThat(world.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 503, 504})
    void anErrorOfTheGatewayIsAFailedSearch(int status) {
        try (var world = new CaseWorld().pass(MINUTES)) {
            answerAsProxy(world, status, "<html>Bad Gateway</html>");
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, <html>Sign in</html>", "302, ''", "403, <html>Forbidden</html>", "404, not found",
            "429, <html>429 Too Many Requests</html>", "500, <html>Error</html>"})
    void anyOtherAnswerOfAProxyProvesNothing(int status, String body) {
        try (var world = new CaseWorld().pass(MINUTES)) {
            answerAsProxy(world, status, body);
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.requests).isEmpty();
        }
    }

    private static void answerAsProxy(CaseWorld world, int status, String body) {
        world.primary.each(
                node -> node.canary(status, body).healthBody(status, body).state(status, body).local(status, body));
    }

    @Test
    void aClusterThatNeverAnsweredIsNoOutage() {
        try (var world = new CaseWorld()) {
            world.primary.kill();
            world.pass(Duration.ofMinutes(20));

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.WARN);
            assertThat(world.requests).isEmpty();
        }
    }

    @Test
    void aDeadClusterFailsOver() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.kill();
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
            assertThat(world.requests).extracting(ActionRequest::command)
                    .hasSize(1)
                    .hasOnlyElementsOfType(Command.FailOver.class);
        }
    }

    @Test
    void aClusterThatRefusesAllConnectionsIsFoundWithinSecondsAndGetsTimeToRestart() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.kill();
            world.confirm(world.primary, Duration.ofSeconds(5));

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(world.primary).lines()).last(STRING)
                    .startsWith("primary is FAILED: 3 of 3 vantages cannot use it: CONNECT_REFUSED");
            world.pass(Duration.ofMinutes(1));
            assertThat(world.requests).isEmpty();
            world.pass(Duration.ofMinutes(1));
            assertThat(world.requests).extracting(ActionRequest::command)
                    .hasSize(1)
                    .hasOnlyElementsOfType(Command.FailOver.class);
        }
    }

    @Test
    void aNodeThatStillAnswersKeepsItsClusterAlive() {
        try (var world = new CaseWorld().pass(MINUTES)) {
            world.primary.nodes.subList(0, 2).forEach(FakeElasticsearch::close);
            world.primary.refuseSearches(503, "cluster_block_exception", "no master");
            world.confirm(world.primary, Duration.ofMinutes(1));

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.HEALTHY);
        }
    }

    @Test
    void whenAllDataNodesAreDownTheClusterHasFailedWhateverItsMastersAnswer() {
        try (var world = new CaseWorld().pass(MINUTES); var master = new FakeElasticsearch()) {
            master.canary(503, FakeCluster.error(503, "search_phase_execution_exception", "all shards failed"))
                    .state(200, "{\"version\":8,\"master_node\":\"m\",\"nodes\":{\"m\":{\"name\":\"m1\"}}}");
            world.primary.urls.add(master.url());
            world.primary.kill();
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
        }
    }

    @Test
    void nodesWithANewCertificateStillCountWhenTheLastTrustedOneStops(@TempDir Path directory) throws Exception {
        try (var world = new CaseWorld(Optional.of(Certificate.make(directory, "old", "ip:127.0.0.1")))) {
            world.primary.urls.forEach(world.primary::seed);
            world.pass(Duration.ofMinutes(1));
            var renewed = Certificate.make(directory, "new", "ip:127.0.0.1");
            world.primary.nodes.subList(0, 2).forEach(node -> node.renew(renewed));
            world.pass(Duration.ofMinutes(1));

            world.primary.nodes.getLast().close();
            world.confirm(world.primary, Duration.ofSeconds(4)).pass(Duration.ofMinutes(3));

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.requests).isEmpty();
        }
    }

    @Test
    void nodesThatCloseEachConnectionAreAlive() throws IOException {
        var filtering = new ArrayList<RawServer>();
        try (var world = new CaseWorld().pass(MINUTES)) {
            for (var node : world.primary.nodes) {
                int port = node.port();
                node.close();
                filtering.add(new RawServer(port, _ -> {}));
            }
            world.confirm(world.primary, Duration.ofSeconds(5)).pass(Duration.ofMinutes(10));

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).lines().toString()).contains("IP filter");
            assertThat(world.requests).isEmpty();
        } finally {
            for (var server : filtering) {
                server.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"apikey authentication for id k1 encountered a failure, PAGE, Authentication fails on primary",
            "api key is expired, WARN, primary rejects Evenkeel's credentials"})
    void anAlertSaysWhoseAuthenticationFails(String credentials, Severity severity, String title) {
        try (var world = new CaseWorld().pass(MINUTES)) {
            String body =
                    "{\"error\":{\"type\":\"security_exception\",\"additional_unsuccessful_credentials\":\"API key: "
                            + credentials + "\"},\"status\":401}";
            world.primary.nodes.subList(0, 2).forEach(FakeElasticsearch::close);
            world.primary.each(node -> node.canary(401, body).healthBody(401, body).state(401, body).local(401, body));
            world.pass(MINUTES);

            assertThat(world.alert(world.primary).title()).startsWith(title);
            assertThat(world.alert(world.primary).severity()).isEqualTo(severity);
        }
    }
}
