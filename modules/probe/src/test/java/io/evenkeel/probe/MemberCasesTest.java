package io.evenkeel.probe;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.http.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Reported cases of clusters whose nodes can't be found or told apart. The agent is the real one. */
class MemberCasesTest {

    private static final Vantage VANTAGE = new Vantage("a", "zone-a");

    private final FakeMembers cluster = new FakeMembers();
    private final InMemoryBus bus = new InMemoryBus();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void readLog() {
        log.start();
        logger().setLevel(Level.WARN);
        logger().addAppender(log);
    }

    @AfterEach
    void close() {
        logger().detachAppender(log);
        logger().setLevel(null);
        cluster.close();
    }

    @Test
    @Tag("slow")
    void withoutReachableAddressesTheClusterIsWatchedThroughItsSeeds() {
        cluster.with("a1", "n1", "data").with("b2", "n2", "data");
        cluster.server("a1").behindProxy("/es");
        cluster.server("b2").behindProxy("/es");
        try (var agent = agent(cluster.server("a1").url() + "/es")) {
            agent.start();

            await().untilAsserted(() -> assertThat(warnings()).singleElement()
                    .asString()
                    .contains("clusters[].nodes[].url", "http.publish_host"));
            assertThat(targets()).hasSize(2).allMatch(target -> !target.isWatched());
            await().untilAsserted(
                    () -> assertThat(bus.results(ClusterProbed.class).getLast().view().healthy()).isTrue());
            assertThat(bus.results(NodeProbed.class)).isEmpty();
        }
    }

    @Test
    void ofNodesWithTheSameNameTheDeadOneIsFound() {
        cluster.with("a1", "es", "data").with("b2", "es", "data").with("c3", "es", "data");
        try (var agent = agent(cluster.server("b2").url())) {
            agent.start();
            await().untilAsserted(() -> assertThat(outcomes()).hasSize(3)
                    .allSatisfy((_, outcome) -> assertThat(outcome).isEqualTo(new Outcome.Success())));

            cluster.kill("a1");

            await().untilAsserted(() -> {
                assertThat(outcomes().get("es-a1")).isInstanceOf(Outcome.Failure.class);
                assertThat(outcomes()).containsEntry("es-b2", new Outcome.Success())
                        .containsEntry("es-c3", new Outcome.Success());
            });
            assertThat(targets()).hasSize(3).allMatch(target -> target.phase() == NodeTarget.Phase.EXPECTED);
            assertThat(warnings()).singleElement().asString().contains("same name");
        }
    }

    @Test
    @Tag("slow")
    void membersThatPublishNoAddressAreReported() {
        cluster.with("a1", "n1", "data").withoutAddresses();
        try (var agent = agent(cluster.server("a1").url())) {
            agent.start();

            await().untilAsserted(() -> assertThat(warnings()).singleElement().asString().contains("not watched"));
            assertThat(targets()).singleElement()
                    .satisfies(target -> assertThat(target.member().problem())
                            .isEqualTo("the node publishes no HTTP address"));
        }
    }

    @Test
    void clusterManagersOfOpenSearchAreMasters() {
        cluster.with("a1", "n1", "cluster_manager").with("b2", "n2", "data");
        try (var agent = agent(cluster.server("a1").url())) {
            agent.start();

            await().untilAsserted(() -> assertThat(targets()).extracting(NodeTarget::masterEligible)
                    .containsExactlyInAnyOrder(true, false));
        }
    }

    private ProbeAgent agent(String seed) {
        var settings = new ClusterSettings(new ClusterId("search"), "search",
                DiscoverySettings.of(List.of(seed), List.of(), List.of()), "canary",
                new ProbePace(Duration.ofMillis(200), Duration.ofMillis(190)), List.of(VANTAGE), Credentials.NONE);
        var agent = new AgentSettings(VANTAGE, "test/1", List.of(settings), null);
        return new ProbeAgent(agent, bus.discovering(agent), AutoScalingGroups.NONE);
    }

    private List<NodeTarget> targets() {
        var targets = new TreeMap<String, NodeTarget>();
        bus.written()
                .stream()
                .filter(NodeTarget.class::isInstance)
                .map(NodeTarget.class::cast)
                .forEach(target -> targets.put(target.node().name(), target));
        return List.copyOf(targets.values());
    }

    /** The newest result of each node. */
    private Map<String, Outcome> outcomes() {
        var outcomes = new TreeMap<String, Outcome>();
        bus.results(NodeProbed.class).forEach(result -> outcomes.put(result.node().name(), result.outcome()));
        return outcomes;
    }

    private List<String> warnings() {
        return List.copyOf(log.list)
                .stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .map(event -> event.getFormattedMessage() + " " + event.getKeyValuePairs())
                .toList();
    }

    private static Logger logger() {
        return (Logger) LoggerFactory.getLogger("io.evenkeel.probe.discovery");
    }
}
