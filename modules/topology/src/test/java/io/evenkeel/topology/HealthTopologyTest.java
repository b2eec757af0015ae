package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.CLUSTER;
import static io.evenkeel.topology.Samples.DECISION;
import static io.evenkeel.topology.Samples.HEALTH;
import static io.evenkeel.topology.Samples.ONE_VANTAGE;
import static io.evenkeel.topology.Samples.POLICIES;
import static io.evenkeel.topology.Samples.SOURCE;
import static io.evenkeel.topology.Samples.T0;
import static io.evenkeel.topology.Samples.TOPICS;
import static io.evenkeel.topology.Samples.clusterWhere;
import static io.evenkeel.topology.Samples.target;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.events.Tick;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.topology.health.HealthTopology;
import io.evenkeel.topology.policy.PolicySource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthTopologyTest {

    private static final ClusterId MISROUTED = clusterWhere(5);

    @TempDir
    private Path state;
    private long counter;

    private ProbeResult result(String node, boolean healthy) {
        ProbeResult.Outcome outcome = healthy
                ? new ProbeResult.Outcome.Success()
                : new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "refused");
        return new ProbeResult.NodeProbed(new NodeId(CLUSTER, node), "i-1",
                new ProbeSource("va", "z1", "agent", "boot", ++counter), ProbeResult.Purpose.SCHEDULED, outcome,
                new ProbeResult.Timing(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofSeconds(30)));
    }

    @Test
    void probeResultsBecomeTransitionsAndStates() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            for (int i = 0; i < 3; i++) {
                driver.write(TOPICS.probeResults(), result("d1", false), T0.plusSeconds(31 + 30L * i));
            }
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).extracting(NodeTransition::to)
                    .containsExactly(NodeState.UP, NodeState.SUSPECT, NodeState.DOWN);
            assertThat(driver.read(TOPICS.nodeStates(), NodeStatus.class).getLast().state()).isEqualTo(NodeState.DOWN);
        }
    }

    @Test
    void ticksMakeSilenceUnknown() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), new HealthInput.ClusterExpected(CLUSTER, ONE_VANTAGE), T0);
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            ticks(driver, 2, 100);
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).hasSize(1);
            ticks(driver, 101, 102);
            assertThat(driver.read(TOPICS.vantageTransitions(), VantageTransition.class))
                    .extracting(VantageTransition::to)
                    .containsExactly(VantageState.VOTING, VantageState.SILENT);
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).extracting(NodeTransition::to)
                    .containsExactly(NodeState.UNKNOWN);
        }
    }

    @Test
    void aGapWithoutTicksIsNotSilence() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            ticks(driver, 600, 700);
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).hasSize(1);
            ticks(driver, 701, 702);
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).extracting(NodeTransition::to)
                    .containsExactly(NodeState.UNKNOWN);
        }
    }

    private void ticks(DrivenTopology driver, int fromSecond, int toSecond) {
        for (int second = fromSecond; second <= toSecond; second++) {
            driver.write(TOPICS.probeResults(), new Tick("run", second), T0.plusSeconds(second));
        }
    }

    @Test
    void aDeletedTargetIsForgotten() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.writeBytes(TOPICS.targets(), CLUSTER + "/d1", null, T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).isEmpty();
        }
    }

    @Test
    void aRecordThatCanNotBeDecodedGoesToTheDeadLettersAndTheNextOneIsProcessed() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            byte[] noise = {42, 1, 2, 3};
            byte[] unknownSchema = {0, 0, 0, 9, 9, 1, 2};
            driver.writeBytes(TOPICS.probeResults(), "primary", noise, T0);
            driver.writeBytes(TOPICS.probeResults(), "primary", unknownSchema, T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            var letters = driver.deadLetters();
            assertThat(letters).extracting(TestRecord::value).containsExactly(noise, unknownSchema);
            assertThat(letters)
                    .extracting(letter -> new String(letter.headers().lastHeader(DeadLetters.REASON).value(), UTF_8))
                    .containsExactly("BAD_MAGIC_BYTE", "UNKNOWN_SCHEMA_ID");
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).hasSize(1);
        }
    }

    @Test
    void aResultInAnotherClustersPartitionIsSentBackOnceAndThenIsADeadLetter() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            var astray = new ProbeResult.NodeProbed(new NodeId(MISROUTED, "d1"), "i-1",
                    new ProbeSource("va", "z1", "agent", "boot", 1), ProbeResult.Purpose.SCHEDULED,
                    new ProbeResult.Outcome.Success(),
                    new ProbeResult.Timing(Duration.ZERO, Duration.ZERO, Duration.ofSeconds(30)));
            driver.write(TOPICS.probeResults(), astray, T0);
            var rerouted = driver.records(TOPICS.probeResults());
            assertThat(rerouted).singleElement().satisfies(record -> {
                assertThat(record.key()).isEqualTo(MISROUTED.value());
                assertThat(record.value()).isEqualTo(astray);
            });
            // The driver feeds what is written to an input topic back into its only partition: astray again.
            assertThat(driver.deadLetters()).hasSize(1);
        }
    }

    @Test
    void aRuleThatThrowsCostsOneRecordNotTheApplication() throws Exception {
        // A time that no clock can show.
        var never = HealthDefaults.node();
        var absurd = new NodePolicy(never.failureThreshold(), 1, Duration.ZERO, Duration.ofSeconds(Long.MAX_VALUE), 3,
                Duration.ZERO, Duration.ZERO, HealthDefaults.FLAPPING, never.staleAfter());
        var broken = new HealthPolicy("r1", absurd, HEALTH.cluster());
        var lost = new NodeTarget(new NodeId(new ClusterId("lost"), "d1"), "i-1", "http://127.0.0.1:9200", "z1",
                List.of("data"), "group", ONE_VANTAGE, NodeTarget.Phase.EXPECTED);
        var policies = new PolicySet(HEALTH, new TreeMap<>(Map.of("lost", broken)), DECISION);
        try (var driver = new DrivenTopology(state,
                serdes -> new HealthTopology(TOPICS, serdes, PolicySource.fixed(policies)).get())) {
            driver.write(TOPICS.targets(), lost, T0);
            var letters = driver.deadLetters();
            assertThat(letters).singleElement()
                    .satisfies(letter -> assertThat(letter.headers().lastHeader(DeadLetters.REASON).value()).asString()
                            .isEqualTo(DeadLetters.RULE_ERROR));
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).hasSize(1);
        }
    }

    @Test
    void aPolicyIsInForceFromTheTickThatRefersToIt() throws Exception {
        var one = HEALTH.node();
        var hasty = new NodePolicy(1, 1, Duration.ZERO, one.startupGrace(), 3, one.contradictionAfter(),
                one.overrideFlappingAfter(), one.flapping(), one.staleAfter());
        var later = new PolicySet(new HealthPolicy("r2", hasty, HEALTH.cluster()), new TreeMap<>(),
                DECISION.withRevision("r2"));
        var source = new PolicySource() {
            @Override
            public PolicySet initial() {
                return POLICIES;
            }

            @Override
            public Optional<PolicySet> find(Tick.PolicyPointer pointer) {
                return pointer.revision().equals("r2") ? Optional.of(later) : Optional.empty();
            }
        };
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, source).get())) {
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));
            driver.write(TOPICS.probeResults(), result("d1", false), T0.plusSeconds(2));
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).extracting(NodeTransition::to)
                    .as("one failure of three")
                    .containsExactly(NodeState.UP, NodeState.SUSPECT);
            driver.write(TOPICS.probeResults(), new Tick("run", 1, new Tick.PolicyPointer("r2", 7)), T0.plusSeconds(3));
            driver.write(TOPICS.probeResults(), new Tick("run", 2, new Tick.PolicyPointer("r1", 3)), T0.plusSeconds(4));
            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class)).singleElement().satisfies(moved -> {
                assertThat(moved.to()).isEqualTo(NodeState.DOWN);
                assertThat(moved.policyRevision()).isEqualTo("r2");
            });
        }
    }

    @Test
    void aTickMakesHealthRepeatTheStatesOfACluster() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.targets(), new HealthInput.ClusterExpected(CLUSTER, ONE_VANTAGE), T0);
            driver.write(TOPICS.targets(), target("d1", "data"), T0);
            driver.write(TOPICS.probeResults(), result("d1", true), T0.plusSeconds(1));

            driver.write(TOPICS.probeResults(), new Tick("run", 1, null, CLUSTER.value()), T0.plusSeconds(2));

            assertThat(driver.read(TOPICS.nodeTransitions(), NodeTransition.class))
                    .extracting(moved -> moved.from() + ">" + moved.to())
                    .containsExactly("JOINING>UP", "UP>UP");
            assertThat(driver.read(TOPICS.vantageTransitions(), VantageTransition.class))
                    .extracting(VantageTransition::to)
                    .containsExactly(VantageState.VOTING, VantageState.VOTING);
        }
    }
}
