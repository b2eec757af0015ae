package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The gate {@code approval}. Each test fails without it. */
class ApprovalTest {

    @Test
    void aFailoverThatNeedsApprovalWaits() {
        var asked = needing(Action.FAIL_OVER);
        asked.cluster(PRIMARY, ClusterState.FAILED).later(600);
        assertThat(asked.requests).isEmpty();
        assertThat(asked.last().decidedBy()).contains(GateName.APPROVAL);
        asked.approve(asked.last().incident());
        assertThat(asked.requests).hasSize(1);
    }

    @Test
    void anApprovalAllowsOneRequest() {
        var asked = needing(Action.REPLACE_INSTANCE);
        asked.node("d1", NodeState.DOWN).later(600);
        assertThat(asked.requests).isEmpty();
        assertThat(asked.last().decidedBy()).contains(GateName.APPROVAL);
        asked.approve(asked.last().incident());
        assertThat(asked.requests).hasSize(1);
        asked.outcome(asked.requests.getFirst(), Status.FAILED).later(60);
        assertThat(asked.requests).as("one approval, one request").hasSize(1);
    }

    /** As after a reset of a consumer's position. */
    @Test
    void anApprovalThatArrivesTwiceCountsOnce() {
        var asked = needing(Action.REPLACE_INSTANCE);
        asked.node("d1", NodeState.DOWN).later(600);
        String incident = asked.last().incident();
        var replaced = new DecisionInput.OperatorCommandGiven(asked.approval(incident));
        var used = new DecisionInput.OperatorCommandGiven(asked.approval(incident));
        asked.apply(new DecisionInput.OverrideSet(hold(asked.now)))
                .apply(replaced)
                .apply(used)
                .apply(new DecisionInput.OverrideReleased("hold/primary#1"))
                .later(60);
        assertThat(asked.requests).hasSize(1);
        asked.outcome(asked.requests.getFirst(), Status.FAILED).later(60).apply(replaced).apply(used).later(60);
        assertThat(asked.requests).hasSize(1);
        asked.approve(incident);
        assertThat(asked.requests).hasSize(2);
    }

    @Test
    void anApprovalExpires() {
        var asked = needing(Action.REPLACE_INSTANCE);
        asked.node("d1", NodeState.DOWN);
        asked.approve(asked.last().incident()).node("d2", NodeState.SUSPECT).later(1_801).node("d2", NodeState.UP);
        assertThat(asked.requests).isEmpty();
        assertThat(asked.last().decidedBy()).contains(GateName.APPROVAL);
    }

    /** Both wait for an approval of the same incident. */
    @Test
    void anApprovalMovesOnlyTheServiceThatItNames() {
        var policy = POLICY.withArmed(true).with(POLICY.safety().withApproval(Set.of(Action.FAIL_OVER)));
        var services = List.of(new DecisionPolicy.Service(new ServiceId("ads"), PRIMARY, STANDBY),
                new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, STANDBY));
        var asked = new DecisionWorld(new DecisionPolicy(policy.revision(), true, policy.replaceAfter(),
                policy.standbyHealthyFor(), policy.failOverCoolDown(), policy.replaceWithin(), policy.maxAttempts(),
                policy.failover(), services, policy.safety()));
        asked.cluster(PRIMARY, ClusterState.FAILED).later(600);
        assertThat(asked.verdicts()).filteredOn(decision -> decision.subject().equals("search"))
                .last()
                .satisfies(waits -> assertThat(waits.gates()).filteredOn(gate -> gate.gate() == GateName.APPROVAL)
                        .singleElement()
                        .satisfies(gate -> assertThat(CommandLine.of(gate.remedies()))
                                .isEqualTo("evenkeel approve " + waits.incident() + " search --reason TEXT")));
        asked.approve(asked.last().incident()).later(600);
        assertThat(asked.requests).singleElement()
                .satisfies(request -> assertThat(request.serialKey()).isEqualTo("search"));
    }

    private static OperatorOverride hold(Instant now) {
        return new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse("primary"),
                Author.verified("alex"), "looking", now, Expiry.never()), false);
    }

    private static DecisionWorld needing(Action action) {
        return new DecisionWorld(POLICY.withArmed(true).with(POLICY.safety().withApproval(Set.of(action))));
    }
}
