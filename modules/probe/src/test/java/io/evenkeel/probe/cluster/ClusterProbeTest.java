package io.evenkeel.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.probe.SearchSample;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.testing.FakeElasticsearch;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterProbeTest {

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration PATIENT = Duration.ofSeconds(5);
    private static final String BLOCKED = "{\"error\":{\"type\":\"cluster_block_exception\"},\"status\":503}";

    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 3);
    private final ClusterProbe probe = new ClusterProbe(http);
    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        probe.close();
        http.close();
        for (var server : opened) {
            server.close();
        }
    }

    @Test
    void aHealthyClusterIsFine() {
        var view = ask(PATIENT, node(), node());

        assertThat(view.searches()).extracting(SearchSample::result)
                .containsExactly(SearchSample.Result.SERVED, SearchSample.Result.SERVED);
        assertThat(view.with(List.of()))
                .isEqualTo(new ClusterView(2, 2, Proof.SERVED, HealthStatus.GREEN, Master.SEEN, listed("n1"), ""));
        assertThat(view.healthy()).isTrue();
    }

    @Test
    void theCanaryIsACompleteSearchWithATimeout() {
        var node = node();
        ask(PATIENT, node);

        assertThat(node.requests()).anySatisfy(question -> assertThat(question).startsWith("/canary/_search?")
                .contains("size=1", "allow_partial_search_results=false", "timeout=3750ms"));
    }

    @Test
    void allOtherRequestsAreLocal() {
        var node = node();
        ask(PATIENT, node);

        assertThat(node.requests()).hasSize(3)
                .filteredOn(question -> !question.contains("_search"))
                .allSatisfy(question -> assertThat(question).contains("local=true"));
    }

    @Test
    @Tag("slow")
    void theCanaryMustWorkOnOneNode() throws IOException {
        var view = ask(TIMEOUT, dead(), node(), silent());

        assertThat(view.canary()).isEqualTo(Proof.SERVED);
        assertThat(view.nodesTried()).isEqualTo(3);
        assertThat(view.nodesAnswered()).isEqualTo(1);
        assertThat(view.healthy()).isTrue();
    }

    @Test
    @Tag("slow")
    void aClusterWithoutAResponseIsUnusable() throws IOException {
        // Long enough to connect on a busy machine. Otherwise it would be a connect timeout.
        var view = ask(Duration.ofSeconds(2), dead(), silent());

        assertThat(view.nodesAnswered()).isZero();
        assertThat(view.canary().isOutage()).isTrue();
        assertThat(view.status()).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(view.master()).isEqualTo(Master.UNKNOWN);
        assertThat(view.detail()).contains("CONNECT_REFUSED").contains("READ_TIMEOUT").hasSizeLessThanOrEqualTo(300);
    }

    @Test
    @Tag("slow")
    void hangingNodesAreAskedInParallel() throws IOException {
        long began = System.nanoTime();
        ask(TIMEOUT, silent(), silent(), silent(), silent(), silent(), silent());

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(TIMEOUT.multipliedBy(5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            value = {"500 | {\"error\":{\"type\":\"exception\"}} | FAILED",
                    "503 | {\"error\":{\"type\":\"cluster_block_exception\"}} | FAILED", "503 | '' | FAILED",
                    "429 | {\"error\":{\"type\":\"es_rejected_execution_exception\"}} | OVERLOADED",
                    "404 | {\"error\":{\"type\":\"index_not_found_exception\"}} | ALIVE",
                    "503 | {\"error\":{\"type\":\"search_phase_execution_exception\"}} | ALIVE",
                    "401 | Unauthorized | ALIVE", "403 | <html> | NOTHING", "404 | not found | NOTHING",
                    "200 | {} | NOTHING", "200 | {\"timed_out\":true,\"_shards\":{\"failed\":0}} | FAILED",
                    "200 | {\"timed_out\":false,\"_shards\":{\"failed\":1}} | FAILED"})
    void anErrorProvesWhatTheTableSays(int status, String body, Proof proof) throws IOException {
        var view = ask(PATIENT, node().canary(status, body), node().canary(status, body), dead());

        assertThat(view.canary()).isEqualTo(proof);
        assertThat(view.nodesAnswered()).isEqualTo(2);
        assertThat(view.detail()).contains(status == 200 ? "" : "HTTP " + status, "and 1 more");
        assertThat(ask(PATIENT, node().canary(status, body), node()).canary()).isEqualTo(Proof.SERVED);
    }

    @Test
    void withoutAnyShardNotOnlyTheCanaryFails() {
        var node = node().canary(503, "{\"error\":{\"type\":\"search_phase_execution_exception\"}}")
                .healthBody(200, "{\"status\":\"red\",\"active_primary_shards\":0}");
        assertThat(ask(PATIENT, node).canary()).isEqualTo(Proof.FAILED);
    }

    @Test
    @Tag("slow")
    void aCanaryThatHangsHidesNeitherStatusNorMaster() {
        var view = ask(TIMEOUT, node().hangingCanary());

        assertThat(view)
                .extracting(ClusterView::canary, ClusterView::status, ClusterView::master, ClusterView::nodesAnswered)
                .containsExactly(Proof.SILENT, HealthStatus.GREEN, Master.SEEN, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"200 | {}", "200 | {\"master_node\":null}", "503 | " + BLOCKED,
            "503 | {\"error\":{\"type\":\"cluster_manager_not_discovered_exception\"}}"})
    void aMissingMasterIsReported(int status, String body) {
        assertThat(ask(PATIENT, node().health(200, "red").state(status, body)))
                .extracting(ClusterView::master, ClusterView::status, ClusterView::canary)
                .containsExactly(Master.ABSENT, HealthStatus.RED, Proof.SERVED);
    }

    @Test
    void theClusterManagerOfOpenSearchIsAMaster() {
        var node =
                node().state(200, "{\"version\":7,\"cluster_manager_node\":\"x\",\"nodes\":{\"x\":{\"name\":\"n1\"}}}");

        assertThat(ask(PATIENT, node)).extracting(ClusterView::master, ClusterView::members)
                .containsExactly(Master.SEEN, listed("n1"));
    }

    @Test
    void theMembersAreThoseOfTheNewestClusterState() {
        var behind = node().state(200, state(41, "\"m\"", "n1", "n2", "n3"));
        var newest = node().state(200, state(42, "\"m\"", "n1", "n2"));
        var cutOff = node().state(200, state(43, "null", "n1", "n2", "n3"));

        assertThat(ask(PATIENT, behind, newest, cutOff).members()).isEqualTo(listed("n1", "n2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"200 | {\"version\":7,\"nodes\":{\"x\":{\"name\":\"n1\"}}}",
            "200 | {\"version\":7,\"master_node\":\"x\",\"nodes\":{}}", "200 | <html>", "503 | " + BLOCKED})
    void withoutAMasterOrAListTheMembersAreUnknown(int status, String body) {
        assertThat(ask(PATIENT, node().state(status, body)).members()).isEqualTo(new Members.Unknown());
    }

    @Test
    void theStatusIsReadFromTheBodyWhateverTheStatusCode() {
        assertThat(ask(PATIENT, node().health(408, "yellow")).status()).isEqualTo(HealthStatus.YELLOW);
    }

    @Test
    void aNodeWithoutAMasterDoesNotMakeTheClusterRed() {
        var view = ask(PATIENT, node().health(200, "red").state(200, "{}"), node().health(200, "yellow"), node());

        assertThat(view).extracting(ClusterView::status, ClusterView::master)
                .containsExactly(HealthStatus.YELLOW, Master.SEEN);
    }

    @Test
    void aLargeClusterIsProbedInParts() {
        var nodes = Stream.generate(this::node).limit(11).toList();

        assertThat(ask(PATIENT, nodes.toArray()).nodesTried()).isEqualTo(ClusterProbe.MAX_NODES);
        ask(PATIENT, nodes.toArray());

        assertThat(nodes).allSatisfy(node -> assertThat(node.requests()).isNotEmpty());
    }

    @Test
    void aLargeClusterIsOnlyGoneIfAllOfItsNodesAre() throws IOException {
        var servers = new ArrayList<Object>();
        for (int i = 0; i < 3 * ClusterProbe.MAX_NODES; i++) {
            servers.add(dead());
        }
        assertThat(ask(PATIENT, servers.toArray()).canary()).isEqualTo(Proof.GONE);
        servers.add(node());
        assertThat(ask(PATIENT, servers.toArray()).canary()).isEqualTo(Proof.SERVED);
    }

    @Test
    @Tag("slow")
    void aSearchThatCompletesAfterTheTimeoutShowsProgressWithoutCounters() {
        var urls = List.of(node().searchTakes(TIMEOUT.multipliedBy(2)).url());

        await().until(
                () -> probe.probeNext(List.of(), urls, "canary", TIMEOUT).progress() == SearchProgress.COMPLETING);
    }

    @Test
    @Tag("slow")
    void timeoutsProveNothingUntilTheSearchWithALongTimeoutHasFailed() {
        var urls = List.of(node().everythingTakes(Duration.ofDays(1)).url());
        var timeout = Duration.ofMillis(200);

        assertThat(probe.probeNext(List.of(), urls, "canary", timeout).progress()).isEqualTo(SearchProgress.WAITING);
        await().until(() -> probe.probeNext(List.of(), urls, "canary", timeout).progress() == SearchProgress.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"0, UNKNOWN", "900, COMPLETING"})
    @Tag("slow")
    void anEndpointThatHangsIsOverloadOnlyIfTheNodesAreSlow(int nodeMillis, SearchProgress expected) {
        var urls = List.of(node().searchTakes(Duration.ofMillis(nodeMillis)).url());
        try (var through =
                new ClusterProbe(http, ClusterIdentity.NEW, node().everythingTakes(Duration.ofDays(1)).url())) {
            var _ = probe.probe(urls, "canary", PATIENT);

            assertThat(through.probeNext(List.of(), urls, "canary", Duration.ofMillis(2_400)).progress())
                    .isEqualTo(expected);
        }
    }

    /** Neither the repetition on a new connection nor the check for TLS may hide it. */
    @Test
    void eachSearchThatIsResetCountsAsFailed() {
        var resets = new AtomicInteger();
        var server = new RawServer(connection -> {
            try {
                while (connection.readRequest() && resets.getAndDecrement() <= 0) {
                    connection.respond(200, "{\"timed_out\":false,\"_shards\":{\"failed\":0}}");
                }
                connection.reset();
            } catch (IOException _) {
                connection.respond(400, "this is no HTTP");
            }
        });
        opened.add(server);
        for (var client : List.of(http, http.alwaysConnecting())) {
            assertThat(TestSearch.send(http, server.url(), "/", ProbeDeadline.after(PATIENT)).proof())
                    .isEqualTo(Proof.SERVED);
            resets.set(1);

            assertThat(TestSearch.send(client, server.url(), "/", ProbeDeadline.after(PATIENT)).sample())
                    .map(SearchSample::result)
                    .contains(SearchSample.Result.UNANSWERED);
        }
    }

    private static Members listed(String... names) {
        return new Members.Listed(new TreeSet<>(List.of(names)));
    }

    private static String state(long version, String master, String... names) {
        var nodes = Stream.of(names).map(name -> "\"id-" + name + "\":{\"name\":\"" + name + "\"}").toList();
        return "{\"version\":" + version + ",\"master_node\":" + master + ",\"nodes\":{" + String.join(",", nodes)
                + "}}";
    }

    private ClusterView ask(Duration timeout, Object... servers) {
        var urls = Stream.of(servers).map(server -> switch (server) {
            case FakeElasticsearch node -> node.url();
            case RawServer raw -> raw.url();
            default -> throw new IllegalArgumentException("no server: " + server);
        }).toList();
        return probe.probe(urls, "canary", timeout);
    }

    private FakeElasticsearch node() {
        var node = new FakeElasticsearch();
        opened.add(node);
        return node;
    }

    private RawServer silent() {
        var server = new RawServer(_ -> new CountDownLatch(1).await());
        opened.add(server);
        return server;
    }

    private RawServer dead() throws IOException {
        var server = RawServer.answering(200, "");
        opened.add(server);
        server.die();
        return server;
    }

    @Test
    @Tag("slow")
    void aSeedWhoseNameDoesNotResolveDoesNotHideThatAllNodesHang() {
        var view = probe.probe(List.of("http://seed.invalid:9200"), List.of(silent().url()), "canary", TIMEOUT);

        assertThat(view.canary()).isEqualTo(Proof.SILENT);
    }

    @Test
    void aLoadBalancerThatClosesEachConnectionHasFailedButANodeHasNot() {
        var closing = new RawServer(_ -> {});
        opened.add(closing);

        assertThat(probe.probe(List.of(closing.url()), List.of(), "canary", PATIENT).canary()).isEqualTo(Proof.GONE);
        assertThat(ask(PATIENT, closing).canary().isInconclusive()).isTrue();
    }

    @Test
    @Tag("slow")
    void anEndpointThatHangsIsNoOverloadIfTheOnlyLivingNodeAnswersPromptly() {
        var prompt = node().url();
        var _ = probe.probe(List.of(prompt), "canary", PATIENT);
        try (var through = new ClusterProbe(http, ClusterIdentity.NEW, silent().url())) {
            assertThat(through.probeNext(List.of(), List.of(prompt, silent().url(), silent().url()), "canary",
                    Duration.ofMillis(2_400)).progress()).isEqualTo(SearchProgress.UNKNOWN);
        }
    }
}
