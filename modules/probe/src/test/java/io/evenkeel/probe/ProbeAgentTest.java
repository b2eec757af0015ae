package io.evenkeel.probe;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.discovery.StaticNode;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ProbeAgentTest {

    private static final Vantage VANTAGE = new Vantage("a", "zone-a");
    private static final ClusterId CLUSTER = new ClusterId("search");
    private static final NodeId NODE = new NodeId(CLUSTER, "n1");

    private final FakeElasticsearch node = new FakeElasticsearch();
    private final InMemoryBus bus = new InMemoryBus();
    private final ProbeAgent agent = new ProbeAgent(settings(), bus.discovering(settings()), AutoScalingGroups.NONE);

    @AfterEach
    void close() {
        agent.close();
        node.close();
    }

    @Test
    @Tag("slow")
    void aConfiguredNodeAndItsClusterAreProbedRepeatedly() {
        agent.start();

        await().untilAsserted(() -> assertThat(nodeResults()).hasSizeGreaterThanOrEqualTo(3));
        await().untilAsserted(() -> assertThat(clusterResults()).hasSizeGreaterThanOrEqualTo(3));
        assertThat(nodeResults()).allSatisfy(result -> {
            assertThat(result.node()).isEqualTo(NODE);
            assertThat(result.timing().interval()).isEqualTo(Duration.ofMillis(200));
            assertThat(result.source().vantage()).isEqualTo("a");
            assertThat(result.source().zone()).isEqualTo("zone-a");
            assertThat(result.source().agent()).isEqualTo("test/1");
        });
        await().untilAsserted(() -> assertThat(nodeResults().getLast().outcome()).isEqualTo(new Outcome.Success()));
        await().untilAsserted(() -> assertThat(clusterResults().getLast().view().healthy()).isTrue());
    }

    @Test
    void resultsOfATargetAreNumberedFromOneWithinABootId() {
        agent.start();

        await().untilAsserted(() -> assertThat(nodeResults()).hasSizeGreaterThanOrEqualTo(3));
        var results = nodeResults();
        assertThat(results).extracting(result -> result.source().counter())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, results.size()).boxed().toList());
        assertThat(results).extracting(result -> result.source().bootId()).containsOnly(agent.status().bootId());
        assertThat(clusterResults().getFirst().source().counter()).isEqualTo(1);
    }

    @Test
    void aDeadNodeIsReportedAsFailing() {
        agent.start();
        await().untilAsserted(() -> assertThat(nodeResults()).isNotEmpty());

        node.close();

        await().untilAsserted(
                () -> assertThat(nodeResults().getLast().outcome()).isInstanceOfSatisfying(Outcome.Failure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(FailureReason.CONNECT_REFUSED)));
        await().untilAsserted(() -> assertThat(clusterResults().getLast().view().canary().isOutage()).isTrue());
        await().untilAsserted(() -> assertThat(agent.status().failures()).isPositive());
    }

    @Test
    void aDeadNodeMakesTheAgentProbeItsClusterAtOnce() {
        agent.start();
        await().untilAsserted(() -> assertThat(nodeResults()).isNotEmpty());

        node.close();

        await().untilAsserted(() -> assertThat(clusterResults()).anySatisfy(result -> {
            assertThat(result.purpose()).isEqualTo(Purpose.CONFIRMATION);
            assertThat(result.view().canary()).isEqualTo(Proof.GONE);
        }));
    }

    @Test
    @Tag("slow")
    void theAgentResponsibleForTheClusterReadsFactsAndMoreOftenAfterAFailure() {
        node.facts("{\"cluster_name\":\"search\",\"master_node\":\"x\",\"nodes\":{\"x\":{\"name\":\"" + NODE.name()
                + "\"}}}", "{\"status\":\"green\"}", "{\"nodes\":{}}");
        agent.start();

        await().untilAsserted(() -> assertThat(bus.facts()).isNotEmpty());
        await().untilAsserted(() -> assertThat(nodeResults()).hasSizeGreaterThanOrEqualTo(3));
        int before = bus.facts().size();
        node.local(503, "{}");

        await().untilAsserted(() -> assertThat(bus.facts()).hasSizeGreaterThan(before));
        // The first read may time out on a busy machine.
        await().untilAsserted(
                () -> assertThat(bus.facts().getLast().membership().members()).containsExactly(NODE.name()));
    }

    @Test
    void aHealthyNodeHasAnIdleConnectionUntilTheAgentStops() {
        agent.start();

        await().untilAsserted(() -> assertThat(agent.status().idleConnections()).isEqualTo(1));
        agent.close();

        await().untilAsserted(() -> assertThat(agent.status().idleConnections()).isZero());
    }

    @Test
    @Tag("slow")
    void aHealthyNodeGetsOnlyScheduledProbes() {
        agent.start();

        await().untilAsserted(() -> assertThat(nodeResults()).hasSizeGreaterThanOrEqualTo(10));
        agent.close();

        assertThat(nodeResults()).extracting(NodeProbed::purpose).containsOnly(Purpose.SCHEDULED);
        // The node is also the local one. Closing the agent may have ended one probe of each kind.
        int results = nodeResults().size() + bus.results(NodeReported.class).size();
        assertThat(node.requests().stream().filter(question -> question.startsWith("/_nodes/_local/_none")))
                .hasSizeBetween(results, results + 2);
    }

    @Test
    @Tag("slow")
    void confirmationsAndScheduledProbesShareTheirNumbers() {
        agent.start();
        await().untilAsserted(() -> assertThat(nodeResults()).isNotEmpty());

        node.close();

        await().untilAsserted(() -> assertThat(nodeResults()).filteredOn(
                result -> result.purpose() == Purpose.CONFIRMATION && result.outcome() instanceof Outcome.Failure)
                .hasSize(3));
        var results = nodeResults();
        assertThat(results).extracting(result -> result.source().counter())
                .containsExactlyElementsOf(LongStream.rangeClosed(1, results.size()).boxed().toList());
    }

    @Test
    void aRetiringTargetIsProbedAndARetiredOneIsNot() {
        agent.start();
        await().untilAsserted(() -> assertThat(agent.status().targets()).isEqualTo(2));
        var target = bus.node();

        bus.put(target.withPhase(Phase.RETIRING));
        assertThat(agent.status().targets()).isEqualTo(2);
        bus.put(target.withPhase(Phase.RETIRED));
        assertThat(agent.status().targets()).isEqualTo(1);
        bus.put(target);
        assertThat(agent.status().targets()).isEqualTo(2);
        bus.delete(NODE);
        assertThat(agent.status().targets()).isEqualTo(1);
    }

    @Test
    void targetsOfOtherClustersAreNotProbed() {
        agent.start();
        await().untilAsserted(() -> assertThat(agent.status().targets()).isEqualTo(2));
        var target = bus.node();

        bus.put(new NodeTarget(new NodeId(new ClusterId("search-2"), "n1"), "e", node.url(), "", target.roles(), null,
                List.of(VANTAGE), Phase.EXPECTED));

        assertThat(agent.status().targets()).isEqualTo(2);
    }

    @Test
    void withoutKafkaTheAgentContinuesToProbeAndCountsLostResults() {
        agent.start();
        await().untilAsserted(() -> assertThat(agent.status().sent()).isPositive());
        bus.down();
        long made = agent.status().probes();

        await().untilAsserted(() -> assertThat(agent.status().undelivered()).isPositive());
        await().untilAsserted(() -> assertThat(agent.status().probes()).isGreaterThan(made + 3));
    }

    @Test
    void anAgentThatNeverStartedCanBeClosed() {
        agent.close();

        assertThat(agent.status().probes()).isZero();
    }

    @Test
    void theHealthEndpointIsServed() {
        agent.start();

        assertThat(agent.healthEndpointPort()).isPositive();
    }

    @Test
    void theProducerDropsResultsThatAreTooOld() {
        assertThat(KafkaBus.impatient(new KafkaSettings(Map.of("bootstrap.servers", "127.0.0.1:1"))).producer("x"))
                .containsEntry("delivery.timeout.ms", "10000");
    }

    @Test
    void aTimeoutMustEndBeforeTheNextProbe() {
        assertThatThrownBy(() -> cluster(Duration.ofSeconds(1), Duration.ofSeconds(1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("timeout must be")
                .hasMessageContaining("PT1S");
    }

    private AgentSettings settings() {
        var endpoint = new HealthEndpointSettings("127.0.0.1", 0, node.url(), Duration.ofSeconds(1), Credentials.NONE);
        return new AgentSettings(VANTAGE, "test/1", List.of(cluster(Duration.ofMillis(200), Duration.ofMillis(190))),
                endpoint);
    }

    private ClusterSettings cluster(Duration interval, Duration timeout) {
        var configured = new StaticNode("n1", node.url(), "zone-a", Set.of("data"));
        return new ClusterSettings(CLUSTER, "search", DiscoverySettings.of(List.of(), List.of(configured), List.of()),
                "canary", new ProbePace(interval, timeout), List.of(VANTAGE), Credentials.NONE);
    }

    private List<NodeProbed> nodeResults() {
        return bus.results(NodeProbed.class);
    }

    private List<ClusterProbed> clusterResults() {
        return bus.results(ClusterProbed.class);
    }
}
