package io.evenkeel.core.health;

import static io.evenkeel.core.health.HealthWorld.CLUSTER;
import static io.evenkeel.core.health.HealthWorld.DEAD;
import static io.evenkeel.core.health.HealthWorld.GREEN;
import static io.evenkeel.core.health.HealthWorld.VANTAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two vantages report the truth. An attacker has the key of the third, so all that it reports is admitted. */
class LyingVantageTest {

    private static final Vantage LIAR = VANTAGES.getLast();
    private static final Outcome SUCCESS = new Outcome.Success();
    private static final ClusterView REFUSED = refusing(new Members.Unknown(), AuthProblem.REFUSED);
    private static final ClusterView LISTS_DATA_NODE = refusing(listed("m1", "d1"), AuthProblem.NONE);

    private final HealthWorld world =
            new HealthWorld().expect(HealthWorld.data("d1")).rounds(2, "d1", true).clusterRounds(2, GREEN);

    private static ClusterView refusing(Members members, AuthProblem authProblem) {
        return new ClusterView(2, 1, Proof.ALIVE, HealthStatus.UNKNOWN, Master.UNKNOWN, members, authProblem, "refused",
                null);
    }

    private static Members listed(String... nodes) {
        return new Members.Listed(new TreeSet<>(List.of(nodes)));
    }

    static Stream<ClusterView> withoutDataNodes() {
        return Stream.of(refusing(listed("m1"), AuthProblem.NONE),
                refusing(new Members.Unknown(), AuthProblem.UNAVAILABLE));
    }

    /** The attacker reports before and after each honest vantage. */
    private void rounds(int count, ClusterView cluster, boolean nodeAnswers, Runnable attack) {
        for (int i = 0; i < count; i++) {
            world.tick(Duration.ofSeconds(30));
            attack.run();
            for (var honest : VANTAGES.subList(0, 2)) {
                world.probed(honest, "d1", nodeAnswers).clusterProbed(honest, cluster);
                attack.run();
            }
        }
    }

    private void assertFailsAndStaysFailed(ClusterView cluster, Runnable attack) {
        rounds(6, cluster, false, attack);
        world.clusters.clear();
        rounds(6, cluster, false, attack);

        assertThat(world.state.clusterLevel().state()).isEqualTo(ClusterState.FAILED);
        assertThat(world.clusters).isEmpty();
    }

    @Test
    void aVoterThatMakesItselfUnreliableIsReplacedInTheTransition() {
        assertFailsAndStaysFailed(DEAD, () -> world.clusterProbed(LIAR, DEAD)
                .probed(LIAR, "d1", Purpose.SCHEDULED, SUCCESS, "is cut off", Duration.ZERO));

        assertThat(world.state.clusterLevel().downVoters()).contains("va", "vb");
    }

    @Test
    void anOutageThatOneVantageHasLongReportedDoesNotDateTheDeathOfAllDataNodes() {
        rounds(9, GREEN, true, () -> world.clusterProbed(LIAR, DEAD));
        var died = world.now;
        rounds(3, REFUSED, false, () -> world.clusterProbed(LIAR, DEAD));

        assertThat(world.clusters.getLast().to()).isEqualTo(ClusterState.FAILED);
        assertThat(world.clusters.getLast().firstFailureAt()).isAfter(died);
    }

    @Test
    void aFailureOfALivingNodeDoesNotHideTheDeathOfAllDataNodes() {
        assertFailsAndStaysFailed(REFUSED, () -> world.probed(LIAR, "d1", Purpose.SCHEDULED,
                new Outcome.Failure(FailureReason.DISK, "full"), null, Duration.ZERO));
    }

    @ParameterizedTest
    @MethodSource("withoutDataNodes")
    void aFalseListOfMembersDoesNotHideTheDeathOfAllDataNodes(ClusterView truth) {
        assertFailsAndStaysFailed(truth, () -> world.clusterProbed(LIAR, LISTS_DATA_NODE));
    }

    @ParameterizedTest
    @MethodSource("withoutDataNodes")
    void aFalseReportFromAHostDoesNotHideTheDeathOfAllDataNodes(ClusterView truth) {
        assertFailsAndStaysFailed(truth,
                () -> world.apply(new HealthInput.Probed(new ProbeResult.NodeReported(new NodeId(CLUSTER, "d1"), "i-1",
                        new ProbeSource(LIAR.name(), LIAR.zone(), "agent", "boot-1", 1), SUCCESS,
                        new ProbeResult.Timing(Duration.ZERO, Duration.ZERO, Duration.ZERO)))));
    }

    @ParameterizedTest
    @MethodSource("withoutDataNodes")
    void aClusterWhoseDataNodesAnswerHasNotFailed(ClusterView view) {
        rounds(9, view, true, () -> world.probed(LIAR, "d1", false).clusterProbed(LIAR, view));

        assertThat(world.clusters).extracting(ClusterTransition::to).doesNotContain(ClusterState.FAILED);
    }
}
