package io.evenkeel.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.Keys;
import io.evenkeel.probe.cluster.ClusterProbe;
import io.evenkeel.probe.data.DataProbe;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.discovery.MemberQuery;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.probe.discovery.TargetDiscovery;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.probe.testing.FakeElasticsearch;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A target can name any address. Only the configuration and the cluster decide which of them get the credentials. */
final class CredentialScopeTest {

    private static final String KEY = "ApiKey c2VjcmV0";
    private static final Vantage VANTAGE = new Vantage("a", "zone-a");
    private static final ClusterId CLUSTER = new ClusterId("search");
    private static final Duration PATIENT = Duration.ofSeconds(10);

    private final FakeMembers cluster = new FakeMembers().with("a1", "seed", "data").with("b2", "member", "data");
    private final FakeElasticsearch seed = cluster.server("a1").requiring(KEY);
    private final FakeElasticsearch member = cluster.server("b2").requiring(KEY);
    /** Claims to be a cluster whose only node is itself. */
    private final FakeMembers strangers = new FakeMembers().with("c3", "stranger", "data");
    private final FakeElasticsearch stranger = strangers.server("c3");
    private final Credentials credentials =
            new Credentials(RequestCredentials.of(KEY), null).sentTo(List.of(seed.url()));
    private final ClusterSettings settings = new ClusterSettings(CLUSTER, "search",
            DiscoverySettings.of(List.of(seed.url()), List.of(), List.of()), "canary",
            new ProbePace(Duration.ofMillis(200), Duration.ofMillis(190)), List.of(VANTAGE), credentials);
    private final List<Target> targets = List.of(new ClusterExpected(CLUSTER, List.of(VANTAGE)),
            target("seed", seed.url()), target("member", member.url()), target("a-stranger", stranger.url()));
    private final InMemoryBus bus = new InMemoryBus();
    private final TargetCache book = new TargetCache();
    private final ProbeHttp http = new ProbeHttp(credentials, 1);
    private final ProbeAgent agent =
            new ProbeAgent(new AgentSettings(VANTAGE, "test/1", List.of(settings), null), bus, AutoScalingGroups.NONE);

    CredentialScopeTest() {
        targets.forEach(target -> book.changed(Keys.of(target), target, Instant.EPOCH));
    }

    @AfterEach
    void close() {
        agent.close();
        http.close();
        cluster.close();
        strangers.close();
        assertThat(stranger.requestsWithCredentials()).as("requests to the stranger with the credentials").isEmpty();
    }

    @Test
    void anAgentAuthenticatesToMembersAndProbesOtherTargetsWithoutCredentials() {
        startAgent();

        await().untilAsserted(() -> {
            assertThat(member.requestsWithCredentials()).contains("/_nodes/_local/_none", "/canary/_search");
            assertThat(String.join(" ", stranger.requests())).contains("/_nodes/_local/_none", "/canary/_search");
            assertThat(bus.facts()).isNotEmpty();
            // The stranger answers with another name, which is a failure.
            assertThat(results("a-stranger")).extracting(NodeProbed::purpose).contains(Purpose.CONFIRMATION);
        });
    }

    @Test
    void aRestartedAgentVotesOnDeadNodesAndARefusalWithoutCredentialsProvesNoFailure() {
        seed.close();
        stranger.close();

        startAgent();

        await().untilAsserted(() -> {
            assertThat(results("a-stranger")).extracting(NodeProbed::outcome)
                    .anyMatch(outcome -> outcome instanceof Outcome.Failure(var reason, _)
                            && reason == FailureReason.CONNECT_REFUSED);
            assertThat(results("member")).extracting(NodeProbed::outcome).contains(new Outcome.Success());
            assertThat(views()).extracting(ClusterView::canary).contains(Proof.NOTHING);
        });
        assertThat(views()).extracting(ClusterView::authProblem).containsOnly(AuthProblem.NONE);
        assertThat(bus.facts()).noneMatch(facts -> facts.problems().toString().contains(member.url()));
        assertThat(member.requestsWithCredentials()).isEmpty();

        member.close();

        await().untilAsserted(() -> assertThat(views()).extracting(ClusterView::canary).contains(Proof.GONE));
    }

    @Test
    void aServerThatGetsNoCredentialsDoesNotHideTheFailureOfTheMembers() {
        stranger.requiring(KEY);
        List.of(seed, member).forEach(node -> node.canary(500, "{\"error\":{\"type\":\"broken\"}}"));
        updateScope();

        try (var probe = new ClusterProbe(http)) {
            assertThat(probe.probe(Addresses.ofNodes(settings, book), "canary", PATIENT).canary())
                    .isEqualTo(Proof.FAILED);
        }
    }

    @Test
    void discoveryDoesNotBelieveAListOfMembersFromATarget() throws InterruptedException {
        new TargetDiscovery(
                new TargetDiscovery.Subject(CLUSTER, "search", List.of(VANTAGE), settings.discovery(), PATIENT), http,
                AutoScalingGroups.NONE, book, bus, InstantSource.system()).round();

        assertThat(member.requestsWithCredentials()).isNotEmpty();
        assertThat(stranger.requests()).isEmpty();
    }

    @Test
    void aPreflightCheckSendsNoCredentialsToATarget() throws InterruptedException {
        updateScope();

        try (var preflight = new ElasticsearchPreflight(List.of(settings), AutoScalingGroups.NONE, book)) {
            preflight.node(new ReplaceInstance(new NodeId(CLUSTER, "a-stranger"), "group", "i-1"), PATIENT);
            preflight.search(CLUSTER, PATIENT);
        }

        await().untilAsserted(() -> {
            assertThat(member.requestsWithCredentials()).contains("/canary/_search");
            assertThat(String.join(" ", stranger.requests())).contains("/_nodes/_local/_none", "/canary/_search");
        });
    }

    @Test
    void theConfiguredNameOfAServiceGetsTheCredentials() {
        try (var preflight = new ElasticsearchPreflight(List.of(settings), AutoScalingGroups.NONE, book)) {
            assertThat(preflight.searchByName(CLUSTER, "search.example.com", Set.of("127.0.0.1"), PATIENT)).isEmpty();
        }
    }

    @Test
    void aComparisonSendsNoCredentialsToATarget() {
        var side = new DataProbe.Cluster(CLUSTER, http, ClusterIdentity.NEW, () -> List.of(stranger.url()));

        new DataProbe(new DecisionPolicy.Service(new ServiceId("search"), new ClusterId("a"), new ClusterId("b"),
                DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG))), List.of(side))
                .compare(Instant.EPOCH);

        assertThat(stranger.requests()).anyMatch(request -> request.startsWith("/orders/"));
    }

    @Test
    void aNodeThatHasLeftTheClusterLosesTheCredentials() {
        updateScope();
        assertThat(credentials.areWithheldFrom(member.url())).isFalse();

        cluster.kill("b2");
        updateScope();

        assertThat(credentials.areWithheldFrom(member.url())).isTrue();
    }

    @Test
    void aNodeWithoutAMasterAddsNodesAndRemovesNone() {
        seed.members(200, "{\"cluster_name\":\"search\",\"nodes\":{\"b2\":{\"name\":\"member\"}}}");
        updateScope();
        seed.members(200, "{\"cluster_name\":\"search\",\"nodes\":{}}");
        updateScope();

        assertThat(credentials.areWithheldFrom(member.url())).isFalse();
    }

    @Test
    void anotherSchemeOrPathOfAConfiguredHostIsAnotherAddress() {
        var proxied = credentials.sentTo(List.of("https://proxy:9200/es/"));

        assertThat(proxied.areWithheldFrom("https://proxy:9200/es")).isFalse();
        assertThat(List.of("http://proxy:9200/es", "https://proxy:9200", "https://proxy:9200/es/../other",
                "https://proxy:9201/es", "https://proxy:9200@other/es")).allMatch(proxied::areWithheldFrom);
    }

    @Test
    void aRedirectIsNotFollowed() throws IOException {
        try (var redirecting = RawServer.redirectingTo(stranger.url());
                var client = new ProbeHttp(credentials.sentTo(List.of(redirecting.url())), 1)) {
            assertThat(client.get(redirecting.url(), "/", PATIENT)).isEqualTo(new ProbeResponse.Response(307, ""));
        }
        assertThat(stranger.requests()).isEmpty();
    }

    private void updateScope() {
        new MemberQuery(http, CLUSTER, "search", ClusterIdentity.NEW).updateScope(List.of(seed.url()), PATIENT);
    }

    private void startAgent() {
        agent.start();
        targets.forEach(bus::put);
    }

    private List<NodeProbed> results(String node) {
        return bus.results(NodeProbed.class).stream().filter(result -> result.node().name().equals(node)).toList();
    }

    private List<ClusterView> views() {
        return bus.results(ClusterProbed.class).stream().map(ClusterProbed::view).toList();
    }

    private static NodeTarget target(String name, String url) {
        return new NodeTarget(new NodeId(CLUSTER, name), "e", url, "zone-a", List.of("data"), null, List.of(VANTAGE),
                Phase.EXPECTED);
    }
}
