package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.FailoverTransition.State;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failover lasts until clients have followed, and Evenkeel never changes Route 53 a second time by itself. */
class TrafficRulesTest {

    private final DecisionWorld world = new DecisionWorld(true);

    private TrafficRulesTest failedOver() {
        world.cluster(PRIMARY, ClusterState.FAILED);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED);
        return this;
    }

    /** @param name where the service's name leads to */
    private void check(String record, String name, boolean searchable) {
        world.later(10)
                .apply(new DecisionInput.TrafficChecked(new TrafficCheck(DecisionWorld.SERVICE, Duration.ofSeconds(1),
                        record, name, searchable, List.of(), List.of())));
    }

    private State state() {
        return world.moves.getLast().state();
    }

    @Test
    void aFailoverEndsWhenTheNameLeadsToTheStandbyAndASearchWorksThere() {
        failedOver();
        assertThat(state()).as("at once").isEqualTo(State.FAILED_OVER);
        assertThat(world.last().verdict()).isEqualTo(Verdict.IN_PROGRESS);
        check("standby", "primary", true);
        check("standby", "standby", false);
        assertThat(world.last().verdict()).isEqualTo(Verdict.IN_PROGRESS);
        check("standby", "standby", true);
        assertThat(world.last().verdict()).isEqualTo(Verdict.DONE);
        world.later(600);
        assertThat(world.last().verdict()).isEqualTo(Verdict.DONE);
    }

    @Test
    void trafficThatIsMovedBackToADegradedPrimaryIsProtectedAgain() {
        failedOver();
        world.cluster(PRIMARY, ClusterState.DEGRADED);
        check("primary", "primary", true);
        assertThat(state()).isEqualTo(State.ON_PRIMARY);
    }

    @Test
    void clientsThatDoNotFollowWithinFiveMinutesPage() {
        failedOver();
        world.later(299);
        assertThat(world.last().verdict()).isEqualTo(Verdict.IN_PROGRESS);
        world.later(1);
        assertThat(world.last().verdict()).isEqualTo(Verdict.OVERDUE);
        check("standby", "standby", true);
        assertThat(world.last().verdict()).isEqualTo(Verdict.DONE);
    }

    @Test
    void aRecordThatIsChangedBackToADeadPrimaryPagesAndIsLeftAlone() {
        failedOver();
        check("standby", "standby", true);
        check("primary", "standby", true);
        assertThat(world.last().verdict()).isEqualTo(Verdict.OVERDUE);
        assertThat(world.last().reason()).contains("changed Route 53 back to primary, which is FAILED");
        world.later(10_000);
        assertThat(world.requests).hasSize(1);
        assertThat(state()).isEqualTo(State.FAILED_OVER);
    }

    @Test
    void aRecordThatIsChangedBackToAHealthyPrimaryIsAFailbackAndTheNextFailoverIsPossible() {
        failedOver();
        world.cluster(PRIMARY, ClusterState.HEALTHY);
        check("primary", "primary", true);
        assertThat(state()).isEqualTo(State.ON_PRIMARY);
        assertThat(world.moves.getLast().active()).isEqualTo(PRIMARY);
        world.later(1_800).cluster(PRIMARY, ClusterState.FAILED).later(1);
        assertThat(world.requests).hasSize(2);
    }

    @Test
    void whatWasReadBeforeTheFailoverSaysNothingAboutIt() {
        failedOver();
        world.apply(new DecisionInput.TrafficChecked(new TrafficCheck(DecisionWorld.SERVICE, Duration.ofSeconds(1),
                "primary", "primary", true, List.of(), List.of())));
        assertThat(world.last().verdict()).isEqualTo(Verdict.IN_PROGRESS);
    }

    @Test
    void trafficThatAPersonMovesToTheStandbyIsFollowed() {
        check("standby", "standby", true);
        assertThat(state()).isEqualTo(State.FAILED_OVER);
        assertThat(world.moves.getLast().active()).isEqualTo(STANDBY);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void anOverdueFailoverEndsWhenTheServiceGetsAnotherStandby() {
        failedOver();
        assertThat(world.later(600).last().verdict()).isEqualTo(Verdict.OVERDUE);
        var changed = world.withService(PRIMARY, new ClusterId("other")).later(1);
        assertThat(changed.decisions).extracting(Decision::verdict).contains(Verdict.DONE);
    }
}
