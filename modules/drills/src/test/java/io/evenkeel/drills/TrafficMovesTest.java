package io.evenkeel.drills;

import static io.evenkeel.drills.TestService.PRIMARY;
import static io.evenkeel.drills.TestService.STANDBY;
import static io.evenkeel.drills.TestService.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.drill.DrillRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The gates pass when the drill checks them, but no longer when its command arrives. */
class TrafficMovesTest {

    private final TestService search = new TestService();
    private final DrillGates gates = search.gates(new DrillFault.PlannedSwitch());

    @Test
    void aCommandIsRepeatedIfThePipelineHasFallenBehind() throws Exception {
        switchAfterRefusalsBy(GateName.INPUT_LAG, GateName.INPUT_LAG);

        assertThat(search.log.operatorCommands()).hasSize(3);
    }

    @Test
    void theThirdRefusalFailsTheDrill() {
        assertThatThrownBy(() -> switchAfterRefusalsBy(GateName.INPUT_LAG, GateName.INPUT_LAG, GateName.INPUT_LAG))
                .hasMessageContaining("was not executed: input-lag");
    }

    @Test
    void aCommandThatAnotherGateRefusesIsNotRepeated() {
        assertThatThrownBy(() -> switchAfterRefusalsBy(GateName.HOLD)).hasMessageContaining("was not executed: hold");
        assertThat(search.log.operatorCommands()).hasSize(1);
    }

    @Test
    void afterSplitWritesAnAbortedDrillPrintsTheRewindBeforeTheFailback() {
        search.service = new DecisionPolicy.Service(search.service.id(), PRIMARY, STANDBY,
                DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG)));
        search.runsOn(STANDBY, new ServicePhase.Stable());
        search.fire(AlertName.WRITES_SPLIT);
        var run = new DrillRun("1", "weekly", TestService.ANN, search.service.id(),
                new DrillRun.Target(DrillRun.Scope.SWITCH, PRIMARY), DrillRun.Status.RUNNING, null, search.now, null);

        var rest = new TrafficMoves(search.gates(new DrillFault.PlannedSwitch()), (_, _) -> {}, () -> {})
                .describeRest(run, ServiceSnapshot.read(search.log.view(), search.service));

        assertThat(String.join("\n", rest)).containsSubsequence("Restart the applications", "evenkeel rewind search",
                "evenkeel rewind recover search", "evenkeel switch search --to primary");
    }

    private void switchAfterRefusalsBy(GateName... refusals) throws InterruptedException {
        var remaining = new ArrayDeque<>(List.of(refusals));
        Waiter waiter = (stage, obstacle) -> {
            if (stage.equals("switched to standby")) {
                String incident = gates.draftSwitch(STANDBY).incident();
                search.pass(Duration.ofSeconds(1));
                if (remaining.isEmpty()) {
                    complete(incident);
                } else {
                    refuse(incident, remaining.remove());
                }
                assertThat(obstacle.get()).isEmpty();
            }
        };
        new TrafficMoves(gates, waiter, () -> {}).switchTo(STANDBY);
    }

    private void refuse(String incident, GateName gate) {
        search.log.publish(TOPICS.decisions(), new ActionVerdict(incident, "search", Action.FAIL_OVER, Verdict.REFUSE,
                gate.toString(), List.of(GateAnswer.notYet(gate, "")), null, search.now, null, null, "r1", List.of()));
    }

    private void complete(String incident) {
        search.log.publish(TOPICS.decisions(), new OperationProgress(incident, "search", Action.FAIL_OVER, "request",
                OperationStep.CATCHING_UP, OperationProgress.Status.DONE, "", search.now, "r1"));
    }
}
