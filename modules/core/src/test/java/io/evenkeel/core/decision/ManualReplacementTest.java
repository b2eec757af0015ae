package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A person replaces a node, and no allocation exclusion stays. */
class ManualReplacementTest {

    private static final String REMOVAL = "remove the allocation exclusion of primary/d1";

    private final DecisionWorld world = new DecisionWorld(true);
    private final SortedSet<String> members = new TreeSet<>(List.of("d1", "d2", "m1", "m2", "m3"));
    private final SortedMap<String, ClusterFacts.LastCopies> lastCopies = new TreeMap<>();
    private List<String> instances = List.of("i-d1", "i-d2", "i-m1");
    private String lifecycleOfD1 = "InService";
    private long version = 1_000;

    ManualReplacementTest() {
        inGroup("d1", NodeState.UP);
        inGroup("m1", NodeState.UP);
    }

    private void inGroup(String name, NodeState state) {
        var usual = DecisionWorld.transition(name, NodeState.UP, state, world.now, version++);
        var target =
                new NodeTarget(usual.node(), new Member("id-" + name, name, null), "i-" + name, "http://127.0.0.1:9200",
                        "z1", usual.target().roles(), "data-group", List.of(), NodeTarget.Phase.EXPECTED);
        world.apply(new DecisionInput.NodeChanged(new NodeTransition(target, usual.from(), state, usual.at(),
                usual.version(), 0, usual.at(), usual.cause(), "", usual.votes(), List.of(), "r1")));
    }

    private void readFacts() {
        var group = ScalingGroup.complete(instances, List.of(), null);
        if (instances.contains("i-d1")) {
            group = group.with("i-d1", ScalingInstance.inService("z1").in(lifecycleOfD1), instances.size());
        }
        var ages = Arrays.stream(FactGroup.values()).collect(Collectors.toMap(read -> read, _ -> Duration.ZERO));
        var facts = new ClusterFacts(PRIMARY, "agent", new TreeMap<>(ages),
                new ClusterFacts.Membership(members, new TreeSet<>(List.of("m1", "m2", "m3"))),
                new ClusterFacts.Copies(lastCopies), ClusterFacts.none(PRIMARY).allocation(), new TreeMap<>(),
                new TreeMap<>(Map.of("d2", new ClusterFacts.NodeDisk(1, 1L << 40))),
                new TreeMap<>(Map.of("data-group", group)));
        world.later(1).apply(new DecisionInput.FactsRead(facts, world.now));
    }

    private ActionVerdict replace(String node) {
        readFacts();
        world.replace("primary/" + node, "i-" + node);
        return world.verdicts().getLast();
    }

    private void killMaster() {
        members.remove("m1");
        inGroup("m1", NodeState.DOWN);
    }

    @Test
    void aLivingNodeIsDrainedFirstAndStaysExcludedUntilItsInstanceIsGone() {
        replace("d1");
        world.proceedTo(OperationStep.TERMINATING).hold("primary");
        readFacts();
        assertThat(world.requested()).containsExactly("exclude primary/d1 from shard allocation",
                "wait until primary/d1 has no shards", "replace instance i-d1 of primary/d1");

        inGroup("d1", NodeState.RETIRED);
        inGroup("d3", NodeState.UP);
        instances = List.of("i-d2", "i-d3", "i-m1");
        readFacts();
        assertThat(world.answer(Status.SUCCEEDED).requested()).endsWith(REMOVAL);
        assertThat(world.state.operations().values()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUDING", "DRAINING", "MARKING_UNHEALTHY"})
    void aStepThatFailsLeavesNoExclusion(OperationStep step) {
        replace("d1");
        assertThat(world.proceedTo(step).answer(Status.FAILED).requested()).endsWith(REMOVAL);
    }

    @Test
    void aHoldEndsTheDraining() {
        replace("d1");
        assertThat(world.proceedTo(OperationStep.DRAINING).hold("primary/d1").requested()).endsWith(REMOVAL);
    }

    @Test
    void theInstanceStaysIfAnotherNodeFailsDuringTheDraining() {
        replace("d1");
        world.proceedTo(OperationStep.DRAINING).node("d2", NodeState.UNKNOWN).answer(Status.ALREADY_DONE).later(120);
        assertThat(world.requested()).contains(REMOVAL).doesNotContain("replace instance i-d1 of primary/d1");
    }

    @Test
    void aLivingMasterIsRefused() {
        assertThat(replace("m1").decidedBy()).contains(GateName.ROLE);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aDeadMasterIsReplacedButMustStillBeDeadAtTheCall() {
        killMaster();
        replace("m1");
        assertThat(world.requested()).containsExactly("replace instance i-m1 of primary/m1");
        assertThat(List.of(GateName.EVIDENCE, GateName.MEMBERSHIP, GateName.LAST_COPY))
                .noneMatch(world.requests.getFirst()::waives);
    }

    @Test
    void aDeadMasterStaysWithoutAQuorumOfTheOthers() {
        killMaster();
        world.node("m2", NodeState.DOWN);
        assertThat(replace("m1").decidedBy()).contains(GateName.MASTER_QUORUM);
    }

    @Test
    void aDeadMasterWithALastCopyStays() {
        killMaster();
        lastCopies.put("m1", new ClusterFacts.LastCopies(1, List.of("orders[0]")));
        assertThat(replace("m1").decidedBy()).contains(GateName.LAST_COPY);
    }

    @Test
    void factsAreRequiredAlthoughThePolicyMakesThemOptional() {
        world.replace("primary/d1", "i-d1");
        assertThat(world.last().reason()).contains("no data");
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aCommandForAnEarlierInstanceOfTheNodeIsRefused() {
        readFacts();
        world.replace("primary/d1", "i-earlier");
        assertThat(world.last().decidedBy()).contains(GateName.INSTANCE);
    }

    @Test
    void theDrainingYieldsToTheRepairOfADeadNode() {
        replace("d1");
        assertThat(world.proceedTo(OperationStep.DRAINING).node("d2", NodeState.DOWN).requested()).endsWith(REMOVAL);
    }

    @Test
    void shardsDoNotReturnToAnInstanceThatALifecycleHookKeepsAlive() {
        replace("d1");
        world.proceedTo(OperationStep.TERMINATING).later(900);
        lifecycleOfD1 = "Terminating:Wait";
        readFacts();
        assertThat(world.resume("primary").requested()).doesNotContain(REMOVAL);
    }

    @Test
    void aForcedHoldStopsNoStep() {
        world.hold("primary");
        replace("d1");
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        world.replace("primary/d1", "i-d1", GateName.HOLD);
        var call = world.proceedTo(OperationStep.MARKING_UNHEALTHY).requests.getLast();
        assertThat(Gates.beforeTheCall(call, world.state.storedOverrides().values(), world.now))
                .allMatch(GateAnswer::isYes);
    }

    @Test
    void nobodyForcesAHoldOfEverything() {
        world.hold("*").replace("primary/d1", "i-d1", GateName.HOLD);
        assertThat(world.last().decidedBy()).contains(GateName.HOLD);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aCallWithoutAnOutcomeIsOverdueUntilAPersonResumes() {
        replace("d1");
        assertThat(world.proceedTo(OperationStep.MARKING_UNHEALTHY).later(900).progress().status())
                .isEqualTo(OperationProgress.Status.OVERDUE);
        assertThat(world.resume("primary").requested()).endsWith(REMOVAL);
    }
}
