package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.event.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Resuming a storm allows the replacement of the nodes that were failing then, and of no node that fails later. */
class ResumedStormTest {

    private final DecisionWorld world = new DecisionWorld(true).node("d3", NodeState.UP);

    private void storm(String... nodes) {
        for (String node : nodes) {
            world.node(node, NodeState.DOWN);
        }
        world.later(60);
        assertThat(world.requests).isEmpty();
    }

    private void resume() {
        world.resume("primary");
    }

    /** It is a reflex, and must end no machine. */
    @Test
    void anAcknowledgementStartsNothingAndResolvesNothing() {
        storm("d1", "d2");
        int before = world.decisions.size();
        world.decisions.stream()
                .map(Decision::incident)
                .distinct()
                .toList()
                .forEach(incident -> world.acknowledge(incident));
        assertThat(world.later(3_600).requests).isEmpty();
        assertThat(world.decisions).hasSize(before);
    }

    private List<String> requested() {
        return world.requests.stream().map(request -> ((ReplaceInstance) request.command()).node().name()).toList();
    }

    private void replaced(String dead, String by) {
        world.outcome(world.requests.getLast(), Status.SUCCEEDED).node(dead, NodeState.RETIRED).later(5);
        world.node(by, NodeState.JOINING).later(5).node(by, NodeState.UP);
    }

    @Test
    void nodesOfAnResumedStormAreReplacedOneByOne() {
        storm("d1", "d2");
        resume();
        assertThat(requested()).containsExactly("d1");
        world.outcome(world.requests.getLast(), Status.SUCCEEDED).node("d1", NodeState.RETIRED).later(3);
        assertThat(requested()).as("in flight").containsExactly("d1");
        world.node("d4", NodeState.JOINING).later(3);
        assertThat(requested()).as("in flight").containsExactly("d1");
        world.node("d4", NodeState.UP);
        assertThat(requested()).containsExactly("d1", "d2");
        replaced("d2", "d5");
        assertThat(world.state.operations().values()).isEmpty();
        assertThat(world.later(3_600).requests).hasSize(2);
        assertThat(world.state.freezes().values()).isEmpty();
    }

    @Test
    void theDecisionNamesTheNodesThatDoNotCount() {
        storm("d1", "d2");
        resume();
        assertThat(world.verdicts()).filteredOn(decision -> decision.verdict() == Verdict.ACT)
                .last()
                .satisfies(act -> assertThat(act.gates()).filteredOn(gate -> gate.gate() == GateName.OTHER_DATA_NODES)
                        .singleElement()
                        .satisfies(gate -> assertThat(gate.detail())
                                .isEqualTo("1 of 1 other data nodes UP, not counting the resumed storm: d2")));
    }

    @Test
    void aNodeThatFailsAfterTheResumptionIsNotPartOfTheStorm() {
        storm("d1", "d2");
        resume();
        world.later(600).node("d3", NodeState.DOWN).later(60);
        assertThat(requested()).containsExactly("d1");
        assertThat(world.verdicts()).filteredOn(decision -> decision.subject().equals("primary/d3"))
                .last()
                .satisfies(waits -> assertThat(waits.decidedBy()).contains(GateName.OTHER_DATA_NODES));
        world.outcome(world.requests.getLast(), Status.FAILED).later(600);
        assertThat(requested()).as("d3 blocks d1 too").containsExactly("d1");
    }

    @Test
    void aNodeThatRecoveredLeavesTheStorm() {
        storm("d1", "d2");
        world.hold("primary");
        resume();
        world.node("d2", NodeState.UP).later(600).node("d2", NodeState.DOWN).later(60).release("primary").later(600);
        assertThat(requested()).isEmpty();
        assertThat(world.last().decidedBy()).contains(GateName.OTHER_DATA_NODES);
    }

    @Test
    void aNodeThatFailsAgainBeforeItRecoveredStaysInTheStorm() {
        storm("d1", "d2");
        world.hold("primary");
        resume();
        world.node("d2", NodeState.RECOVERING).later(5).node("d2", NodeState.DOWN).release("primary").later(60);
        assertThat(requested()).containsExactly("d1");
    }

    @Test
    void aNodeThatReturnsIsNotTakenForTheReplacementOfAnother() {
        storm("d1", "d2");
        resume();
        world.outcome(world.requests.getLast(), Status.SUCCEEDED)
                .node("d1", NodeState.RETIRED)
                .node("d2", NodeState.UP)
                .later(60);
        assertThat(world.state.operations().values()).hasSize(1);
        world.node("d4", NodeState.UP);
        assertThat(world.state.operations().values()).isEmpty();
    }

    @Test
    void aStormEndsOnlyWhenItsLastNodeHasRecovered() {
        for (int i = 4; i <= 10; i++) {
            world.node("d" + i, NodeState.UP);
        }
        storm("d1", "d2", "d4", "d5");
        world.node("d5", NodeState.UP);
        resume();
        for (String next : List.of("d11", "d12", "d13")) {
            String dead = requested().getLast();
            world.later(1_200);
            replaced(dead, next);
        }
        assertThat(requested()).containsExactly("d1", "d2", "d4");
    }

    @Test
    void theLastDataNodesAreNeverReplaced() {
        world.node("d3", NodeState.RETIRED);
        storm("d1", "d2");
        resume();
        assertThat(world.later(3_600).requests).isEmpty();
        assertThat(world.last().reason()).startsWith("other-data-nodes: 0 of 0 other data nodes UP");
    }
}
