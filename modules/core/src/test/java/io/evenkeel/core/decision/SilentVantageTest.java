package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.health.event.Vote.State.DOWN;
import static io.evenkeel.core.health.event.Vote.State.SILENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actions that need an approval, while the only vantage point in another Region does not vote. */
class SilentVantageTest {

    private final DecisionWorld world = new DecisionWorld(policy());
    private final Instant failedAt = world.now;
    private long version = 1_000;

    private static DecisionPolicy policy() {
        var usual = POLICY.safety();
        var safety = new SafetyPolicy(usual.limits(), usual.storm(), usual.circuitBreaker(), usual.facts(),
                usual.replaceCoolDown(), usual.rebuildWithin(),
                new TreeSet<>(List.of(Action.FAIL_OVER, Action.REPLACE_INSTANCE)), Quorum.REPORTING);
        return new DecisionPolicy("r1", true, Duration.ofMinutes(5), POLICY.standbyHealthyFor(),
                POLICY.failOverCoolDown(), POLICY.replaceWithin(), POLICY.maxAttempts(), POLICY.failover(),
                POLICY.services(), safety);
    }

    private void fail(ClusterState from, Vote.State outside) {
        var votes = List.of(new Vote("this-host", "us-west-2a", DOWN, 3), new Vote("office", "us-west-2b", DOWN, 3),
                new Vote("outside", "us-east-1a", outside, 3));
        world.later(1)
                .apply(new DecisionInput.ClusterChanged(
                        new ClusterTransition(PRIMARY, from, ClusterState.FAILED, world.now, ++version, version - 1,
                                failedAt, "because", Voters.of(3, 0), votes, List.of(), "r1")));
    }

    private void approve() {
        world.approve(world.verdicts().getLast().incident());
    }

    @ParameterizedTest
    @CsvSource({"SILENT, 1", "CANNOT_JUDGE, 1", "UP, 0"})
    void anApprovalOutlastsTheWitnessUnlessThatReachesTheClusterAgain(Vote.State outside, int requests) {
        world.hold("search");
        fail(ClusterState.HEALTHY, DOWN);
        approve();

        fail(ClusterState.FAILED, outside);
        world.release("search").later(1);

        assertThat(world.requests).hasSize(requests);
    }

    @Test
    void aPostponedFailoverWithoutAWitnessNeedsNoSecondApproval() {
        fail(ClusterState.HEALTHY, SILENT);
        assertThat(world.requests).isEmpty();
        approve();

        world.answer(ActionOutcome.Status.POSTPONED).later(11);

        assertThat(world.requests).hasSize(2);
    }

    @Test
    void theVantagePointThatReportsConfirmsALostInstance() {
        var usual = DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, failedAt, version);
        var votes = List.of(new Vote("this-host", "us-west-2a", DOWN, 3), new Vote("outside", "us-east-1a", SILENT, 0));
        world.apply(new DecisionInput.NodeChanged(DecisionWorld.withVotes(usual, votes))).later(60);
        var group = ScalingGroup.complete(List.of("i-d1", "i-d2"), List.of(), null)
                .with("i-d1", new ScalingInstance("z1", "InService", true, 1, ScalingInstance.Machine.ENDED, null), 2);
        var none = ClusterFacts.none(PRIMARY);
        world.apply(new DecisionInput.FactsRead(new ClusterFacts(PRIMARY, "agent",
                new TreeMap<>(Map.of(FactGroup.SCALING, Duration.ZERO)), none.membership(), none.copies(),
                none.allocation(), none.shutdowns(), none.disks(), new TreeMap<>(Map.of("data-group", group))),
                "this-host", world.now));

        assertThat(world.verdicts().getLast().gates()).filteredOn(gate -> gate.gate() == GateName.REPLACE_AFTER)
                .extracting(GateAnswer::isYes)
                .containsExactly(true);
    }
}
