package io.evenkeel.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicContents;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.events.testing.SampleEvents;
import io.evenkeel.topology.alert.AlertTopology;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.health.HealthTopology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Writes what does not belong there to every topic that a topology reads. A new topic is covered without a new test.
 */
class ForeignRecordsTest {

    @TempDir
    private Path state;

    enum Application {
        HEALTH, DECISION, ALERT;

        Topology of(EventSerdes serdes) {
            return switch (this) {
                case HEALTH -> new HealthTopology(Samples.TOPICS, serdes, Samples.SOURCE).get();
                case DECISION -> new DecisionTopology(Samples.TOPICS, serdes, Samples.SOURCE).get();
                case ALERT -> new AlertTopology(Samples.TOPICS, serdes).get();
            };
        }
    }

    /** Overrides and operator commands have no schema, so they are not among the samples. */
    private static List<Object> events() {
        var events = new ArrayList<>(SampleEvents.events());
        events.add(new OperatorOverride.Arm(new OperatorOverride.Terms("1", Subject.everything(),
                Author.verified("stranger"), "", Samples.T0, Expiry.never())));
        events.add(OperatorCommand.resumption("id", Subject.parse("primary"), Author.verified("stranger"), "",
                Samples.T0));
        return events;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void eachIsOneDeadLetterThatKafkaTakes(Application application) throws Exception {
        var inputs = new ArrayList<TopicSpec<?>>();
        var contents = new TopicContents(Samples.TOPICS);
        try (var driver = new DrivenTopology(state, serdes -> noting(application.of(serdes), inputs))) {
            assertThat(inputs).isNotEmpty();
            for (var topic : inputs) {
                assertThat(events()).as("a sample for %s", topic.name())
                        .anyMatch(event -> contents.accepts(topic.name(), event));
                for (byte[] garbage : List.of(new byte[0], new byte[]{42, 1}, "{\"a\":1}".getBytes(UTF_8),
                        new byte[1_400_000])) {
                    driver.writeBytes(topic, Samples.CLUSTER.value(), garbage, Samples.T0);
                    assertOneDeadLetter(driver, topic + ", " + garbage.length + " bytes");
                }
                if (!contents.accepts(topic.name(), null)) {
                    driver.writeBytes(topic, Samples.CLUSTER.value(), null, Samples.T0);
                    assertOneDeadLetter(driver, topic + ", no value");
                }
                for (var event : events().stream().filter(event -> !contents.accepts(topic.name(), event)).toList()) {
                    driver.write(topic, event, Samples.T0);
                    assertOneDeadLetter(driver, topic + ", " + event);
                }
            }
        }
    }

    @Test
    void aRecordWithoutAValueAmongTheResultsRetiresNoCluster() throws Exception {
        try (var driver = new DrivenTopology(state, Application.HEALTH::of)) {
            driver.write(Samples.TOPICS.targets(),
                    new HealthInput.ClusterExpected(Samples.CLUSTER, Samples.ONE_VANTAGE), Samples.T0);
            driver.writeBytes(Samples.TOPICS.probeResults(), Samples.CLUSTER.value(), null, Samples.T0);

            assertThat(driver.records(Samples.TOPICS.clusterTransitions())).isEmpty();
        }
    }

    @Test
    void twoPublishersThatContradictEachOtherAreNamed() throws Exception {
        try (var driver = new DrivenTopology(state, Application.HEALTH::of)) {
            driver.write(Samples.TOPICS.targets(),
                    new HealthInput.ClusterExpected(Samples.CLUSTER, Samples.ONE_VANTAGE), Samples.T0);
            for (int round = 1; round <= 3; round++) {
                driver.write(Samples.TOPICS.probeResults(), result("liar", round, Proof.SERVED),
                        Samples.T0.plusSeconds(2L * round));
                driver.write(Samples.TOPICS.probeResults(), result("agent", round, Proof.SILENT),
                        Samples.T0.plusSeconds(2L * round + 1));
            }

            assertThat(driver.read(Samples.TOPICS.vantageTransitions(), VantageTransition.class).getLast())
                    .matches(transition -> transition.to() == VantageState.UNRELIABLE)
                    .matches(transition -> transition.reason().endsWith("agent and liar"));
        }
    }

    @Test
    void aSlowPublisherDoesNotHideAFailure() throws Exception {
        try (var driver = new DrivenTopology(state, Application.HEALTH::of)) {
            var results = Samples.TOPICS.probeResults();
            driver.write(Samples.TOPICS.targets(),
                    new HealthInput.ClusterExpected(Samples.CLUSTER, Samples.ONE_VANTAGE), Samples.T0);
            driver.write(results, result("agent", 1, Proof.SERVED), Samples.T0);
            for (int round = 2; round <= 6; round++) {
                var at = Samples.T0.plusSeconds(2L * round);
                driver.write(results, result("agent", round, Proof.GONE), at);
                driver.write(results, result("slow", round, Proof.SERVED, Duration.ofSeconds(30)), at.plusSeconds(1));
            }

            assertThat(driver.read(Samples.TOPICS.clusterTransitions(), ClusterTransition.class).getLast().to())
                    .isEqualTo(ClusterState.FAILED);
        }
    }

    private static ProbeResult result(String agent, int counter, Proof proof) {
        return result(agent, counter, proof, Duration.ZERO);
    }

    private static ProbeResult result(String agent, int counter, Proof proof, Duration age) {
        return new ProbeResult.ClusterProbed(Samples.CLUSTER, new ProbeSource("va", "z1", agent, agent, counter),
                new ClusterView(1, 1, proof, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, ""),
                new ProbeResult.Timing(Duration.ZERO, age, Duration.ofSeconds(2)));
    }

    private static void assertOneDeadLetter(DrivenTopology driver, String what) {
        assertThat(driver.deadLetters()).as(what).singleElement().satisfies(letter -> {
            assertThat(TopicContents.size(null, letter.value(), letter.headers())).isLessThan(TopicContents.MAX_BYTES);
            assertThat(letter.headers().lastHeader(DeadLetters.REASON).value()).asString(UTF_8)
                    .isNotEqualTo(DeadLetters.RULE_ERROR);
        });
    }

    private static Topology noting(Topology topology, List<TopicSpec<?>> inputs) {
        for (var part : topology.describe().subtopologies()) {
            for (var node : part.nodes()) {
                if (node instanceof TopologyDescription.Source source) {
                    Samples.TOPICS.all()
                            .stream()
                            .filter(topic -> source.topicSet().contains(topic.name()))
                            .forEach(inputs::add);
                }
            }
        }
        return topology;
    }
}
