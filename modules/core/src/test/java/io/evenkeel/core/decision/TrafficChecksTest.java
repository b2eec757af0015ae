package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failover lasts until clients have followed, and Evenkeel never changes Route 53 a second time by itself. */
class TrafficChecksTest {

    private final DecisionWorld world = new DecisionWorld(true);

    private TrafficChecksTest failedOver() {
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

    @Test
    void aFailoverEndsWhenTheNameLeadsToTheStandbyAndASearchWorksThere() {
        failedOver();
        assertThat(world.moves.getLast().isStableOn(STANDBY)).as("at once").isTrue();
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.IN_PROGRESS);
        check("standby", "primary", true);
        check("standby", "standby", false);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.IN_PROGRESS);
        check("standby", "standby", true);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.DONE);
        world.later(600);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.DONE);
    }

    @Test
    void trafficThatIsMovedBackToADegradedPrimaryIsProtectedAgain() {
        failedOver();
        world.cluster(PRIMARY, ClusterState.DEGRADED);
        check("primary", "primary", true);
        assertThat(world.moves.getLast().isStableOn(PRIMARY)).isTrue();
    }

    @Test
    void clientsThatDoNotFollowWithinFiveMinutesPage() {
        failedOver();
        world.later(299);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.IN_PROGRESS);
        world.later(1);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.OVERDUE);
        check("standby", "standby", true);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.DONE);
    }

    @Test
    void aRecordThatIsChangedBackToADeadPrimaryPagesAndIsLeftAlone() {
        failedOver();
        check("standby", "standby", true);
        check("primary", "standby", true);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.OVERDUE);
        assertThat(world.progress().reason()).contains("changed Route 53 back to primary, which is FAILED");
        world.later(10_000);
        assertThat(world.requests).hasSize(1);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
    }

    @Test
    void aRecordThatIsChangedBackToAHealthyPrimaryIsAFailbackAndTheNextFailoverIsPossible() {
        failedOver();
        world.cluster(PRIMARY, ClusterState.HEALTHY);
        check("primary", "primary", true);
        assertThat(world.moves.getLast().isStableOn(PRIMARY)).isTrue();
        assertThat(world.moves.getLast().active()).isEqualTo(PRIMARY);
        world.later(1_800).cluster(PRIMARY, ClusterState.FAILED).later(1);
        assertThat(world.requests).hasSize(2);
    }

    @Test
    void whatWasReadBeforeTheFailoverSaysNothingAboutIt() {
        failedOver();
        world.apply(new DecisionInput.TrafficChecked(new TrafficCheck(DecisionWorld.SERVICE, Duration.ofSeconds(1),
                "primary", "primary", true, List.of(), List.of())));
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.IN_PROGRESS);
    }

    @Test
    void trafficThatAPersonMovesToTheStandbyIsFollowed() {
        check("standby", "standby", true);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
        assertThat(world.moves.getLast().active()).isEqualTo(STANDBY);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void anOverdueFailoverEndsWhenTheServiceGetsAnotherStandby() {
        failedOver();
        assertThat(world.later(600).progress().status()).isEqualTo(OperationProgress.Status.OVERDUE);
        var changed = world.withService(PRIMARY, new ClusterId("other")).later(1);
        assertThat(changed.published(OperationProgress.class)).extracting(OperationProgress::status)
                .contains(OperationProgress.Status.DONE);
    }
}
