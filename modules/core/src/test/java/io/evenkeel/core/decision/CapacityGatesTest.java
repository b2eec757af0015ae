package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Copies;
import io.evenkeel.core.facts.ClusterFacts.LastCopies;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.facts.ScalingInstance.Machine;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gates that depend on groups, instances, nodes and shard copies. */
class CapacityGatesTest {

    private static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    private final DecisionWorld world = new DecisionWorld(policy());
    private ScalingGroup group = ScalingGroup.complete(List.of("i-d1", "i-d2", "i-d3"), List.of(), null);
    private Copies copies = new Copies(new TreeMap<>());
    private final Map<String, String> members = new TreeMap<>(Map.of("d2", "i-d2", "d3", "i-d3"));

    CapacityGatesTest() {
        world.node("d3", NodeState.UP);
    }

    private static DecisionPolicy policy() {
        var usual = POLICY.withArmed(true).with(POLICY.safety().with(FactUse.REQUIRED));
        return new DecisionPolicy("r1", true, REPLACE_AFTER, usual.standbyHealthyFor(), usual.failOverCoolDown(),
                usual.replaceWithin(), usual.maxAttempts(), usual.failover(), usual.services(), usual.safety());
    }

    private DecisionWorld seen(DecisionWorld next) {
        return seen(next, null);
    }

    private DecisionWorld seen(DecisionWorld next, @Nullable String vantage) {
        var ages = Arrays.stream(FactGroup.values()).collect(Collectors.toMap(read -> read, _ -> Duration.ZERO));
        var none = ClusterFacts.none(PRIMARY);
        return next.apply(new DecisionInput.FactsRead(new ClusterFacts(PRIMARY, "agent", new TreeMap<>(ages),
                new Membership(new TreeSet<>(members.keySet()), new TreeSet<>(), new TreeMap<>(members)), copies,
                none.allocation(), new TreeMap<>(), new TreeMap<>(Map.of("d2", new NodeDisk(1, 1L << 40))),
                new TreeMap<>(Map.of("data-group", group))), vantage, next.now));
    }

    private ActionVerdict after(Duration time) {
        seen(world.later((int) time.toSeconds()));
        return world.verdicts().getLast();
    }

    private ActionVerdict dead(String node) {
        world.node(node, NodeState.DOWN);
        return after(REPLACE_AFTER);
    }

    @Test
    void aNodeOfAGroupThatLacksNothingIsReplaced() {
        assertThat(dead("d1").verdict()).isEqualTo(Verdict.ACT);
    }

    @Test
    void noNodeIsEndedWhileTheGroupCannotLaunch() {
        group = group.with("i-d3", ScalingInstance.inService("z1"), 4).withLaunchFailure("no capacity in us-east-1a");
        var decision = dead("d1");
        assertThat(decision.decidedBy()).contains(GateName.CAPACITY);
        assertThat(decision.reason()).contains("3 of 4 in service", "no capacity in us-east-1a");
        world.approve(decision.incident());
        assertThat(world.requests).hasSize(1);
        assertThat(world.requests.getFirst().command()).hasFieldOrPropertyWithValue("overridden", GateName.CAPACITY);
    }

    @ParameterizedTest
    @CsvSource({"POSTPONED, 2", "UNKNOWN_EFFECT, 2", "REFUSED, 1", "FAILED, 1"})
    void anOverrideLastsUntilTheCallHasADefiniteAnswer(Status answer, int requests) {
        group = group.with("i-d3", ScalingInstance.inService("z1"), 4);
        world.approve(dead("d1").incident());

        world.answer(answer);
        after(Duration.ofSeconds(40));

        assertThat(world.requests).hasSize(requests);
    }

    @Test
    void anApprovalFromBeforeTheGroupFailedToLaunchOverridesNothing() {
        world.node("d1", NodeState.DOWN);
        seen(world);
        world.approve(world.last().incident());
        group = group.with("i-d3", ScalingInstance.inService("z1"), 4);
        assertThat(after(REPLACE_AFTER).decidedBy()).contains(GateName.CAPACITY);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aGroupThatIsAboutToEndAnInstanceByItselfIsWaitedFor() {
        group = group.with("i-d3", ScalingInstance.inService("z1"), 2);
        assertThat(dead("d1").reason()).contains("3 of 2 in service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Standby", "EnteringStandby", "Pending:Wait", "Terminating:Wait", "Warmed:Stopped"})
    void anInstanceThatIsNotInServiceIsLeftAlone(String state) {
        group = group.with("i-d1", ScalingInstance.inService("z1").in(state), 2);
        assertThat(dead("d1").decidedBy()).contains(GateName.INSTANCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Standby", "Warmed:Stopped", "Terminating:Wait"})
    void aNodeThatLeavesIsNeitherMissingNorReliedOn(String state) {
        group = group.with("i-d3", ScalingInstance.inService("z1").in(state), 2);
        copies = new Copies(new TreeMap<>(), null, new TreeSet<>(List.of("i-d3")));
        seen(world).node("d3", state.equals("Terminating:Wait") ? NodeState.DRAINING : NodeState.DOWN);
        assertThat(dead("d1").verdict()).isEqualTo(Verdict.ACT);
    }

    @Test
    void theLastNodeThatStaysIsNotEnded() {
        group = group.with("i-d3", ScalingInstance.inService("z1").in("Terminating:Wait"), 2)
                .with("i-d2", ScalingInstance.inService("z1").in("Terminating:Wait"), 1);
        copies = new Copies(new TreeMap<>(), null, new TreeSet<>(List.of("i-d2", "i-d3")));
        assertThat(dead("d1").decidedBy()).contains(GateName.OTHER_DATA_NODES);
    }

    @Test
    void copiesOnAnInstanceThatLeavesDoNotCount() {
        group = group.with("i-d3", ScalingInstance.inService("z1").in("Terminating:Wait"), 2);
        assertThat(dead("d1").reason()).contains("Instances that are leaving: i-d3");
        copies = new Copies(new TreeMap<>(Map.of("d1", new LastCopies(1, List.of("a[0]")))), null,
                new TreeSet<>(List.of("i-d3")));
        assertThat(after(Duration.ZERO).reason()).contains("the node holds the last copy of 1 shards, such as a[0]",
                "not counting copies on i-d3");
        assertThat(world.requests).isEmpty();
    }

    private DecisionWorld on(String instance, ClusterId cluster, String name, NodeState state, List<String> roles) {
        var usual = DecisionWorld.transition(new NodeId(cluster, name), "z1", NodeState.JOINING, state, world.now,
                world.now.getEpochSecond());
        var target = new NodeTarget(usual.node(), instance, "http://127.0.0.1:9201", "z1", roles, "data-group",
                List.of(), NodeTarget.Phase.EXPECTED);
        return world.apply(new DecisionInput.NodeChanged(new NodeTransition(target, usual.from(), state, usual.at(),
                usual.version(), 0, usual.firstFailureAt(), usual.cause(), "because", usual.votes(), List.of(), "r1")));
    }

    @Test
    void aMachineOnWhichAnotherNodeRunsIsNotEnded() {
        on("i-d1", PRIMARY, "d1-b", NodeState.UP, List.of("data"));
        assertThat(dead("d1").reason()).contains("i-d1 also runs primary/d1-b, which is UP, not DOWN");
        world.later(1);
        on("i-d1", PRIMARY, "d1-b", NodeState.DOWN, List.of("data"));
        after(REPLACE_AFTER);
        assertThat(world.requests).as("one request ends the machine").hasSize(1);
    }

    @Test
    void aMachineOnWhichANodeOfAnotherClusterRunsIsNotEnded() {
        on("i-d1", STANDBY, "d9", NodeState.UP, List.of("data"));
        assertThat(dead("d1").decidedBy()).contains(GateName.INSTANCE);
    }

    @Test
    void aMachineWithAMasterIsNotEnded() {
        on("i-d1", PRIMARY, "z-master", NodeState.DOWN, List.of("master"));
        assertThat(dead("d1").verdict()).isNotEqualTo(Verdict.ACT);
    }

    @Test
    void aMachineWithTheLastCopyOfADeadNeighbourIsNotEnded() {
        on("i-d1", PRIMARY, "d1-b", NodeState.DOWN, List.of("data"));
        copies = new Copies(new TreeMap<>(Map.of("d1-b", new LastCopies(1, List.of("a[0]")))));
        world.later(700);
        assertThat(dead("d1").reason()).contains("d1-b on the same instance holds the last copy");
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aMemberThatNobodyProbesProtectsItsMachineAndItsCopies() {
        members.put("d1-b", "i-d1");
        assertThat(dead("d1").reason()).contains("i-d1 also runs d1-b, which the elected master lists");
    }

    @ParameterizedTest
    @EnumSource(Machine.class)
    void aRebootKeepsItsDiskAndALostMachineIsReplacedAfterAMinute(Machine machine) {
        group = group.with("i-d1", new ScalingInstance("z1", "InService", true, 1, machine, null), 3);
        world.node("d1", NodeState.DOWN);
        after(Duration.ofSeconds(59));
        assertThat(world.requests).isEmpty();
        after(Duration.ofSeconds(1));
        assertThat(world.requests).hasSize(machine.hasFailed() ? 1 : 0);
        after(REPLACE_AFTER.minusSeconds(60));
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void oneVantageOfThreeCannotMakeARebootLookLikeALostMachine() {
        group = group.with("i-d1", new ScalingInstance("z1", "InService", true, 1, Machine.ENDED, null), 3);
        seen(world.node("d1", NodeState.DOWN).later(60), "c");
        seen(world.later(1), "c");
        assertThat(world.requests).isEmpty();
        seen(world, "a");
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void whatNoAgentCanReadIsReportedAndResolved() {
        var missing = new TreeMap<>(Map.of(FactGroup.SCALING, "AccessDenied: autoscaling:DescribeAutoScalingGroups"));
        var none = ClusterFacts.none(PRIMARY);
        var blind = new ClusterFacts(PRIMARY, "agent", new TreeMap<>(), none.membership(), none.copies(),
                none.allocation(), none.shutdowns(), none.disks(), none.scalingGroups(), missing);
        world.apply(new DecisionInput.FactsRead(blind, world.now)).later(120);
        world.apply(new DecisionInput.FactsRead(blind, world.now));
        assertThat(world.stop().subject()).isEqualTo("primary/*/facts");
        assertThat(world.stop().reason()).contains("autoscaling:DescribeAutoScalingGroups");
        seen(world);
        assertThat(world.stop().status()).isEqualTo(Stop.Status.ENDED);
        world.apply(new DecisionInput.FactsRead(blind, world.now)).later(1);
        assertThat(world.stop().status()).as("another agent can read it").isEqualTo(Stop.Status.ENDED);
    }

    @Test
    void aGroupThatWasMadeSmallerLacksNothing() {
        dead("d1");
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED);
        world.node("d1", NodeState.RETIRED);
        group = ScalingGroup.complete(List.of("i-d2", "i-d3"), List.of(), null);
        after(Duration.ofHours(1));
        copies = new Copies(new TreeMap<>());
        members.remove("d3");
        assertThat(dead("d3").verdict()).isEqualTo(Verdict.ACT);
    }

    @Test
    void anInstanceWithoutANodeIsMissing() {
        dead("d1");
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED);
        world.node("d1", NodeState.RETIRED);
        group = ScalingGroup.complete(List.of("i-d2", "i-d3", "i-d4"), List.of(), null);
        after(Duration.ofHours(1));
        members.remove("d3");
        assertThat(dead("d3").decidedBy()).contains(GateName.IN_FLIGHT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Standby", "Pending:Wait", "Warmed:Stopped"})
    void anInstanceThatReturnsToServiceGetsAllOfReplaceAfter(String state) {
        group = group.with("i-d1", ScalingInstance.inService("z1").in(state), 2);
        dead("d1");
        group = group.with("i-d1", ScalingInstance.inService("z1"), 3);
        after(Duration.ofMinutes(1));

        after(REPLACE_AFTER.minusSeconds(1));
        assertThat(world.requests).isEmpty();
        after(Duration.ofSeconds(1));
        assertThat(world.requests).hasSize(1);
    }
}
