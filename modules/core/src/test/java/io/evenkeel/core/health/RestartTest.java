package io.evenkeel.core.health;

import static io.evenkeel.core.health.HealthWorld.CLUSTER;
import static io.evenkeel.core.health.HealthWorld.VANTAGES;
import static io.evenkeel.core.health.event.NodeState.DOWN;
import static io.evenkeel.core.health.event.NodeState.FLAPPING;
import static io.evenkeel.core.health.event.NodeState.JOINING;
import static io.evenkeel.core.health.event.NodeState.UNKNOWN;
import static io.evenkeel.core.health.event.NodeState.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** New and restarted nodes, seen only by scheduled probes, 30 s apart. The startup grace period lasts for ten. */
class RestartTest {

    private static final NodeId NODE = new NodeId(CLUSTER, "d1");
    private static final Member JOINED = new Member("id-d1", "d1", null);
    private static final String URL = "http://10.0.0.1:9200";

    private final HealthWorld world = new HealthWorld();
    private String incarnation = "";

    private void expect(Member member, String next, @Nullable String url, @Nullable String group, Phase phase) {
        incarnation = next;
        world.expect(new NodeTarget(NODE, member, next, url, "z1", List.of("data"), group, VANTAGES, phase));
    }

    private void process(String ephemeralId) {
        expect(JOINED, ephemeralId, URL, null, Phase.EXPECTED);
    }

    private void instance(String id) {
        expect(JOINED, id, URL, "group", Phase.EXPECTED);
    }

    /** @param results one character per probe: + for a success, - for a refused connection */
    private void probe(String results) {
        for (int i = 0; i < results.length(); i++) {
            world.now = world.now.plusSeconds(30);
            for (var vantage : VANTAGES) {
                world.apply(new HealthInput.Probed(HealthWorld.result(vantage, "d1", incarnation,
                        results.charAt(i) == '+', world.nextCounter(vantage, "d1"))));
            }
        }
    }

    private void masterLists(String node) {
        world.clusterProbed(VANTAGES.getFirst(), new ClusterView(2, 1, Proof.SERVED, ClusterView.HealthStatus.GREEN,
                ClusterView.Master.SEEN, new ClusterView.Members.Listed(new TreeSet<>(Set.of(node))), ""));
    }

    private NodeState state() {
        return world.stateOf("d1");
    }

    private List<NodeState> published() {
        return world.nodes.stream().map(NodeTransition::to).toList();
    }

    private void restartOften() {
        for (int start = 1; start <= 5; start++) {
            process("e" + start);
            probe("++");
        }
    }

    @Test
    void aRestartedNodeGetsNoSecondGracePeriod() {
        process("e1");
        probe("++");
        process("e2");
        probe("+---");

        assertThat(state()).isEqualTo(DOWN);
    }

    @Test
    void aRestartedNodeThatDiesBeforeItsFirstProbeIsDown() {
        process("e1");
        probe("++");
        process("e2");
        probe("---");

        assertThat(state()).isEqualTo(DOWN);
    }

    /** Kubernetes doubles the pause before a restart, up to five minutes. The flap score then decays too much. */
    @Test
    void aCrashLoopWithGrowingPausesIsReportedAtEachLongPause() {
        int start = 0;
        for (int pause : new int[]{1, 1, 2, 3, 6, 10, 10, 10, 10, 10}) {
            process("e" + ++start);
            probe("++" + "-".repeat(pause));
            if (pause >= 3) {
                assertThat(state()).as("after start %d", start).isIn(DOWN, FLAPPING);
            }
        }
    }

    @Test
    void restartsThatNoProbeHasSeenAreFlaps() {
        restartOften();

        assertThat(state()).isEqualTo(FLAPPING);
    }

    @Test
    void restartsAtChangingAddressesAreFlapsEvenWithoutAnyProbeResult() {
        for (int start = 1; start <= 9; start++) {
            expect(JOINED, "e" + start, "http://10.0.0." + start + ":9200", null, Phase.EXPECTED);
            world.tick(Duration.ofSeconds(20));
        }

        assertThat(published()).containsExactly(FLAPPING);
    }

    @Test
    void aFlappingNodeStaysSoThroughARestartUntilItIsStable() {
        restartOften();
        probe("+".repeat(30));
        process("e6");
        probe("++");
        assertThat(state()).isEqualTo(FLAPPING);

        probe("+".repeat(40));
        assertThat(state()).isEqualTo(UP);
    }

    @Test
    void aRestartIsOneFlapHoweverItIsSeen() {
        process("e1");
        probe("++-");
        process("e2");
        probe("-++-");
        process("e3");
        probe("-++");

        assertThat(published()).doesNotContain(FLAPPING, DOWN).endsWith(UP);
    }

    @Test
    void aRestartedNodeThatTheMasterListsMayOpenItsPortLate() {
        process("e1");
        probe("++");
        process("e2");
        for (int round = 0; round < 6; round++) {
            probe("-");
            masterLists("d1");
        }
        probe("++");

        assertThat(published()).containsOnly(UP);
    }

    @Test
    void aNodeThatNoAgentProbesIsReportedWhenItReturns() {
        expect(JOINED, "e1", null, null, Phase.EXPECTED);
        expect(JOINED, "e1", null, null, Phase.RETIRED);
        expect(JOINED, "e2", null, null, Phase.EXPECTED);

        assertThat(state()).isEqualTo(UNKNOWN);
    }

    @Test
    void aConfiguredNodeKeepsItsGracePeriodUntilItHasRun() {
        expect(Member.named("d1"), "unseen", URL, null, Phase.EXPECTED);
        probe("------");
        masterLists("other");
        process("e1");
        probe("------++");

        assertThat(published()).containsExactly(UP);
    }

    @Test
    void aConfiguredNodeKeepsItsFlapsWhenDiscoveryFirstSeesIt() {
        expect(Member.named("d1"), "unseen", URL, null, Phase.EXPECTED);
        probe("++-++-++-++-++");
        process("e1");
        probe("++");

        assertThat(state()).isEqualTo(FLAPPING);
    }

    @Test
    void aNewNodeThatDiesIsReportedButIsNotDownBeforeItsGracePeriodEnds() {
        instance("i-1");
        probe("+---");
        assertThat(state()).isEqualTo(FLAPPING);

        probe("-----");
        assertThat(published()).containsExactly(FLAPPING);

        probe("-");
        assertThat(state()).isEqualTo(DOWN);
    }

    @Test
    void aNewNodeThatHasLeftItsClusterIsReportedAlthoughNoProbeHasReachedIt() {
        instance("i-1");
        probe("---");
        assertThat(state()).isEqualTo(JOINING);

        masterLists("other");
        assertThat(state()).isEqualTo(FLAPPING);
    }

    @Test
    void aNewNodeThatIsNeverUpAndNeverDownIsFlapping() {
        instance("i-1");
        probe("+-+--+-");

        assertThat(state()).isEqualTo(FLAPPING);
    }

    /** A flapping node keeps its open fault, so its next death would lead to a replacement without the full wait. */
    @Test
    void theFailedStartsOfANewInstanceDoNotCountOnceItIsUp() {
        instance("i-1");
        probe("+-+-+-+-++");
        assertThat(state()).isEqualTo(UP);

        probe("-++");
        assertThat(state()).isEqualTo(UP);
    }

    @Test
    void aNewInstanceInheritsNoHistory() {
        restartOften();
        instance("i-1");
        probe("---------");

        assertThat(state()).isEqualTo(JOINING);
    }
}
