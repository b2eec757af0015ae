package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.CLUSTER;
import static io.evenkeel.topology.Samples.T0;
import static io.evenkeel.topology.Samples.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.signing.Admission;
import io.evenkeel.events.signing.Refusals;
import io.evenkeel.events.signing.Signer;
import io.evenkeel.events.testing.SampleEvents;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.health.HealthTopology;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.policy.PolicyInForce;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An attacker has the key of vantage c, and may write the topics of agents. */
final class OneVoteTest {

    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final Signer RUN = new Signer(null, "r".repeat(32));
    private static final Signer STOLEN = signer("c");
    private static final ServiceId SERVICE = new ServiceId("search");

    @TempDir
    private Path state;
    private Instant now = T0;
    private long counter;
    private final Refusals refusals = new Refusals(() -> now);
    private final AdmissionProcessor.Checks checks = new AdmissionProcessor.Checks(
            new Admission(TOPICS, List.of(RUN, signer("a"), signer("b"), STOLEN), List.of(CLUSTER), List.of(SERVICE)),
            refusals);

    private static Signer signer(String vantage) {
        return new Signer(vantage, vantage.repeat(32));
    }

    /** All that the attacker can put in the headers. */
    private static List<Signer> forgeries(String vantage) {
        return Arrays.asList(STOLEN, new Signer(vantage, "c".repeat(32)), new Signer(null, "c".repeat(32)), null);
    }

    private DrivenTopology health() throws Exception {
        var health = new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, Samples.SOURCE,
                TopologyMeters.unread(), Partitioning.SPREAD, checks).get());
        health.write(TOPICS.targets(), new HealthInput.ClusterExpected(CLUSTER,
                VANTAGES.stream().map(name -> new Vantage(name, name)).toList()), now);
        return health;
    }

    private DrivenTopology decision() throws Exception {
        return new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, Samples.SOURCE, checks).get());
    }

    private ProbeResult result(ClusterId cluster, String vantage, Proof proof) {
        return new ProbeResult.ClusterProbed(cluster, new ProbeSource(vantage, vantage, "agent", "boot", ++counter),
                new ClusterView(1, 1, proof, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, ""),
                new ProbeResult.Timing(Duration.ZERO, Duration.ZERO, Duration.ofSeconds(1)));
    }

    /** One second, in which a and b report once, and the attacker five times for each vantage. */
    private List<ClusterState> second(DrivenTopology health, Proof truth, Proof lie) {
        for (String honest : List.of("a", "b")) {
            health.writeSigned(TOPICS.probeResults(), result(CLUSTER, honest, truth), signer(honest), now);
        }
        for (int i = 0; i < 5; i++) {
            now = now.plusMillis(200);
            for (String vantage : VANTAGES) {
                forgeries(vantage).forEach(
                        key -> health.writeSigned(TOPICS.probeResults(), result(CLUSTER, vantage, lie), key, now));
            }
        }
        return health.read(TOPICS.clusterTransitions(), ClusterTransition.class)
                .stream()
                .map(ClusterTransition::to)
                .toList();
    }

    @Test
    void oneAgentCannotMakeAHealthyClusterFail() throws Exception {
        try (var health = health()) {
            assertThat(second(health, Proof.SERVED, Proof.SERVED)).endsWith(ClusterState.HEALTHY);

            for (int i = 0; i < 4; i++) {
                assertThat(second(health, Proof.SERVED, Proof.GONE)).isEmpty();
            }
        }
    }

    @Test
    void oneAgentCanNeitherHideAFailureNorBringItForward() throws Exception {
        try (var health = health()) {
            for (var lie : List.of(Proof.SERVED, Proof.GONE)) {
                second(health, Proof.SERVED, Proof.SERVED);

                assertThat(second(health, Proof.SILENT, lie)).isEmpty();
                assertThat(second(health, Proof.SILENT, lie)).isEmpty();
                assertThat(second(health, Proof.SILENT, lie)).contains(ClusterState.FAILED);
            }
        }
    }

    @Test
    void anAgentCannotWriteATickOrSetThePolicy() throws Exception {
        try (var health = health()) {
            var forged = new Tick("run-1", 1, new Tick.PolicyPointer("forged", Long.MAX_VALUE));
            forgeries("a").forEach(key -> health.writeSigned(TOPICS.probeResults(), forged, key, now.plusSeconds(1)));

            assertThat(health.records(TOPICS.healthProgress())).isEmpty();
            assertThat(health.store("cluster-health").get(PolicyInForce.KEY)).isNull();

            health.writeSigned(TOPICS.probeResults(), new Tick("run-1", 1, new Tick.PolicyPointer("r1", 1)), RUN, now);

            assertThat(health.records(TOPICS.healthProgress())).hasSize(1);
            assertThat(health.store("cluster-health").get(PolicyInForce.KEY)).isNotNull();
        }
    }

    @Test
    void aFloodOfRefusedRecordsIsOneLineForEachPublisherAndNoDeadLetter() throws Exception {
        try (var health = health()) {
            second(health, Proof.SERVED, Proof.GONE);
            health.writeSigned(TOPICS.probeResults(), CLUSTER.value(), new byte[]{42}, STOLEN, now);
            health.writeBytes(TOPICS.probeResults(), CLUSTER.value(), null, now);

            assertThat(health.deadLetters()).isEmpty();
            assertThat(refusals.recent()).satisfiesExactly(
                    line -> assertThat(line).startsWith(
                            "From an unknown publisher: it has no valid signature, and claims to be from vantage a"),
                    line -> assertThat(line)
                            .startsWith("From vantage c: the record claims to come from another vantage"));
            now = now.plus(Duration.ofMinutes(6));
            assertThat(refusals.recent()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(20)
    void unknownSchemaIdsCostOneCallToTheRegistryAndNoWait(boolean registryIsDown) throws Exception {
        try (var health = health()) {
            second(health, Proof.SERVED, Proof.SERVED);
            int before = health.registry().lookups();
            health.registry().refuseLookups(registryIsDown);
            for (byte id = 1; id < 10; id++) {
                health.writeSigned(TOPICS.probeResults(), CLUSTER.value(), new byte[]{0, 0, 0, 9, id}, STOLEN, now);
            }

            assertThat(health.registry().lookups()).isEqualTo(before + 1);
            assertThat(Stream.generate(() -> second(health, Proof.SILENT, Proof.SERVED)).limit(3).toList().getLast())
                    .contains(ClusterState.FAILED);
        }
    }

    @Test
    void aResultInTheWrongPartitionIsRefused() throws Exception {
        try (var health = health()) {
            health.writeSigned(TOPICS.probeResults(), result(Samples.clusterWhere(1), "c", Proof.GONE), STOLEN, now);

            assertThat(health.records(TOPICS.probeResults())).isEmpty();
            assertThat(refusals.recent()).singleElement().asString().contains("wrong partition");
        }
    }

    @Test
    void onlySignedReadingsAboutWhatIsConfiguredReachDecision() throws Exception {
        var stranger = new ClusterId("stranger");
        try (var decision = decision()) {
            for (var topic : List.of(TOPICS.clusterFacts(), TOPICS.dataComparisons())) {
                Stream.concat(SampleEvents.events().stream().filter(event -> !topic.type().isInstance(event)),
                        Stream.of(ClusterFacts.none(stranger), comparison(new ServiceId("other"), Duration.ZERO),
                                comparison(SERVICE, Duration.ofSeconds(-1)), comparison(SERVICE, Duration.ofDays(2)),
                                new DataComparison(SERVICE, Duration.ZERO,
                                        List.of(new DataComparison.Side(stranger, List.of(), List.of())), null),
                                new DataComparison(SERVICE, Duration.ZERO, List.of(), "x".repeat(300_000))))
                        .forEach(event -> decision.writeSigned(topic, event, STOLEN, now));
                for (var key : forgeries("a").subList(1, 4)) {
                    decision.writeSigned(topic, ClusterFacts.none(CLUSTER), key, now);
                    decision.writeSigned(topic, comparison(SERVICE, Duration.ZERO), key, now);
                }
            }

            assertThat(decision.records(TOPICS.decisionInputs())).isEmpty();
            assertThat(decision.deadLetters()).isEmpty();
        }
    }

    @Test
    void aFloodOfReadingsIsThinnedOutAndEachCopyNamesItsVantage() throws Exception {
        try (var decision = decision()) {
            for (int i = 0; i < 10; i++) {
                decision.writeSigned(TOPICS.clusterFacts(), ClusterFacts.none(CLUSTER), STOLEN, now.plusMillis(i));
                decision.writeSigned(TOPICS.dataComparisons(), comparison(SERVICE, Duration.ZERO), STOLEN,
                        now.plusMillis(i));
            }
            decision.writeSigned(TOPICS.dataComparisons(), comparison(SERVICE, Duration.ZERO), signer("a"), now);

            assertThat(decision.records(TOPICS.decisionInputs()))
                    .allMatch(copy -> copy.headers().lastHeader(Signer.SIGNATURE) == null)
                    .extracting(copy -> Signer.vantageIn(copy.headers()))
                    .containsExactly("c", "c", "a");
            assertThat(decision.store("decision-state").get("comparison/search/a")).isNotNull();
        }
    }

    private static DataComparison comparison(ServiceId service, Duration age) {
        return new DataComparison(service, age, List.of(), null);
    }
}
