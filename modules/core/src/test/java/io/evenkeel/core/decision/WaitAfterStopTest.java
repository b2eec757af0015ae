package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens during a hold does not count towards {@code replaceAfter}, which is a minute here. */
class WaitAfterStopTest {

    private final DecisionWorld world = new DecisionWorld(true);

    @ParameterizedTest
    @ValueSource(strings = {"primary", "primary/d1", "*"})
    void aNodeThatBootsWhenAHoldIsReleasedGetsItsTime(String subject) {
        world.hold(subject).node("d1", NodeState.DOWN).later(600).release(subject).later(59);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().decidedBy()).contains(GateName.REPLACE_AFTER);
        assertThat(world.last().reason()).contains("since a hold ended, the circuit breaker was reset");
        assertThat(world.later(1).requests).hasSize(1);
    }

    @Test
    void aNodeThatBootsWhenAHoldExpiresGetsItsTime() {
        world.holdAndSilence("primary").node("d1", NodeState.DOWN).later(3_601).later(58);
        assertThat(world.requests).isEmpty();
        assertThat(world.later(1).requests).as("a minute after it expired").hasSize(1);
    }

    @Test
    void aNodeWhoseFailureIsOnlyConfirmedAfterTheHoldGetsItsTime() {
        world.hold("primary")
                .later(600)
                .release("primary")
                .later(5)
                .downSince("d1", world.now.minusSeconds(300))
                .later(54);
        assertThat(world.requests).isEmpty();
        assertThat(world.later(1).requests).hasSize(1);
    }

    @Test
    void aFailoverWaitsAgainAfterAHold() {
        var policy = DecisionWorld.POLICY;
        var held = new DecisionWorld(new DecisionPolicy(policy.revision(), true, policy.replaceAfter(),
                policy.standbyHealthyFor(), policy.failOverCoolDown(), policy.replaceWithin(), policy.maxAttempts(),
                FailoverPolicy.DEFAULT, policy.services(), policy.safety())).hold("search")
                .cluster(DecisionWorld.PRIMARY, ClusterState.FAILED)
                .later(600);
        held.release("search").later(89);
        assertThat(held.requests).isEmpty();
        assertThat(held.last().reason()).contains("fail-over-after", "since the end of a hold");
        assertThat(held.later(1).requests).hasSize(1);
    }

    private static DecisionWorld failedAndNeedingApproval() {
        var policy = DecisionPolicy.defaults("r1", DecisionWorld.POLICY.services()).withArmed(true);
        return new DecisionWorld(policy.with(policy.safety().withApproval(Set.of(Action.FAIL_OVER))))
                .cluster(DecisionWorld.PRIMARY, ClusterState.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"search", "primary", "standby", "*"})
    void anApprovedFailoverThatIsDueStartsWhenTheHoldEnds(String subject) {
        var held = failedAndNeedingApproval();
        held.approve(held.last().incident()).later(10).hold(subject).later(600);
        assertThat(held.requests).isEmpty();

        assertThat(held.release(subject).requests).hasSize(1);
    }

    @Test
    void anApprovalDoesNotShortenTheDelayFromTheFirstFailure() {
        var held = failedAndNeedingApproval().hold("search");
        held.approve(held.last().incident()).later(30).release("search").later(59);
        assertThat(held.requests).isEmpty();

        assertThat(held.later(1).requests).hasSize(1);
    }

    @Test
    void anApprovalThatHasExpiredDuringTheHoldDoesNotCountButANewOneDoes() {
        var held = failedAndNeedingApproval().hold("search");
        held.approve(held.last().incident()).later(1_801).release("search");
        assertThat(held.last().reason()).contains("fail-over-after", "since the end of a hold");

        assertThat(held.approve(held.last().incident()).requests).hasSize(1);
    }

    @Test
    void anApprovedFailoverThatAwsHasPostponedDoesNotWaitAgain() {
        var held = failedAndNeedingApproval().later(100);
        held.approve(held.last().incident()).answer(ActionOutcome.Status.POSTPONED).hold("search").later(600);
        assertThat(held.requests).hasSize(1);

        assertThat(held.release("search").requests).hasSize(2);
    }

    @Test
    void theHoldOfAnotherClusterDelaysNothing() {
        world.hold("standby").node("d1", NodeState.DOWN).later(600);
        assertThat(world.requests).hasSize(1);
    }
}
