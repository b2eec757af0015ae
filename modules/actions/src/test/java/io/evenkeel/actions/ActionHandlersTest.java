package io.evenkeel.actions;

import static io.evenkeel.actions.Requests.INSTANCE_ID;
import static io.evenkeel.actions.Requests.PRIMARY;
import static io.evenkeel.actions.Requests.SCALING_GROUP;
import static io.evenkeel.actions.Requests.SERVICE;
import static io.evenkeel.actions.Requests.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.actions.InstanceHealth.Marking;
import io.evenkeel.actions.InstanceHealth.PreState;
import io.evenkeel.actions.TrafficSwitch.Position;
import io.evenkeel.actions.TrafficSwitch.Switching;
import io.evenkeel.actions.testing.InMemoryInstanceHealth;
import io.evenkeel.actions.testing.InMemoryPreflight;
import io.evenkeel.actions.testing.InMemoryTrafficSwitch;
import io.evenkeel.core.action.ActionAttempt.Next;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActionHandlersTest {

    private static final CallFailure NO_ANSWER = new CallFailure.Unavailable("read timed out", new RuntimeException());
    private static final CallFailure THROTTLED = new CallFailure.TryLater("Throttling: Rate exceeded");
    private static final CallFailure DENIED = new CallFailure.Denied("AccessDenied: no");

    private final ManualStopwatch clock = new ManualStopwatch();
    private final InMemoryInstanceHealth instances =
            new InMemoryInstanceHealth().with(INSTANCE_ID, new PreState.Healthy(SCALING_GROUP));
    private final InMemoryTrafficSwitch traffic = new InMemoryTrafficSwitch(PRIMARY);
    private final InMemoryPreflight probe = new InMemoryPreflight();
    private final PreflightCheck preflight =
            new PreflightCheck(probe, _ -> Optional.of(SafetyPolicy.defaults().facts()));
    private Optional<String> refusal = Optional.empty();

    @Test
    void aHealthyInstanceIsMarkedOnce() throws InterruptedException {
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.SUCCEEDED);
        assertThat(instances.marked()).containsExactly(INSTANCE_ID);
    }

    @Test
    void anUnhealthyOrMissingInstanceIsNotMarkedAgain() throws InterruptedException {
        instances.with(INSTANCE_ID, new PreState.AlreadyUnhealthy(SCALING_GROUP, "Terminating"));
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.ALREADY_DONE);
        instances.with(INSTANCE_ID, new PreState.Gone());
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.ALREADY_DONE);
        assertThat(instances.marked()).isEmpty();
    }

    @Test
    void onlyAnInServiceInstanceOfTheRightGroupIsMarked() throws InterruptedException {
        instances.with(INSTANCE_ID, new PreState.NotInService(SCALING_GROUP, "Standby"));
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.REFUSED);
        instances.with(INSTANCE_ID, new PreState.Healthy("another-group"));
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.REFUSED);
        instances.with(INSTANCE_ID, new PreState.AlreadyUnhealthy("another-group", "InService"));
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.REFUSED);
        assertThat(instances.marked()).isEmpty();
    }

    @Test
    void aBlockingGateRefusesTheRequestWithoutACall() throws InterruptedException {
        refusal = Optional.of("hold: primary by ann");
        assertThat(handle(Requests.replace())).isEqualTo(new Next.End(Status.REFUSED, "hold: primary by ann"));
        assertThat(handle(Requests.failOver(1))).isEqualTo(new Next.End(Status.REFUSED, "hold: primary by ann"));
        assertThat(instances.marked()).isEmpty();
        assertThat(traffic.switched()).isEmpty();
    }

    @Test
    void theGracePeriodRefusesTheRequest() throws InterruptedException {
        instances.nextMark(new Marking.Deferred("age 10 s, grace 300 s"), false);
        assertThat(handle(Requests.replace()))
                .isEqualTo(new Next.End(Status.REFUSED, "grace-period: age 10 s, grace 300 s"));
        assertThat(instances.marked()).hasSize(1);
    }

    @Test
    void throttledCallsAreRetriedWithinTheLease() throws InterruptedException {
        instances.nextRead(THROTTLED).nextMark(THROTTLED, false).nextMark(THROTTLED, false);
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.SUCCEEDED);
        assertThat(instances.marked()).hasSize(3);
        assertThat(clock.elapsed).isLessThan(ActionTimes.DEFAULT.lease());
    }

    @Test
    void noCallBeginsThatCouldOutlastTheLease() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            instances.nextMark(NO_ANSWER, false);
        }
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.UNKNOWN_EFFECT);
        assertThat(clock.elapsed).isLessThanOrEqualTo(ActionTimes.DEFAULT.lastCallBegins());
    }

    @Test
    void whatAwsRefusesForNowIsPostponedWithinTenSeconds() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            instances.nextRead(i % 2 == 0 ? THROTTLED : NO_ANSWER);
        }
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.POSTPONED);
        assertThat(clock.elapsed).isLessThanOrEqualTo(Duration.ofSeconds(10));
        assertThat(instances.marked()).isEmpty();
    }

    @Test
    void aLateAttemptMakesNoCallAndIsPostponed() throws InterruptedException {
        clock.elapsed = ActionTimes.DEFAULT.lastCallBegins().plusMillis(1);
        var ending = handle(Requests.replace());
        assertThat(ending.status()).isEqualTo(Status.POSTPONED);
        assertThat(ending.detail()).startsWith("lease:");
        assertThat(instances.marked()).isEmpty();
    }

    @Test
    void aDeniedCallFails() throws InterruptedException {
        instances.nextMark(DENIED, false);
        assertThat(handle(Requests.replace())).isEqualTo(new Next.End(Status.FAILED, "AWS refuses: AccessDenied: no"));
    }

    @Test
    void aCallWithoutAnAnswerThatTookEffectIsASuccess() throws InterruptedException {
        instances.nextMark(NO_ANSWER, true);
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.SUCCEEDED);
        assertThat(instances.marked()).hasSize(1);
    }

    @Test
    void aCallWithoutAnAnswerThatTookNoEffectIsMadeAgain() throws InterruptedException {
        instances.nextMark(NO_ANSWER, false);
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.SUCCEEDED);
        assertThat(instances.marked()).hasSize(2);
    }

    @Test
    void aCallWithoutAnAnswerAndWithoutAReReadHasAnUnknownEffect() throws InterruptedException {
        instances.nextRead(new PreState.Healthy(SCALING_GROUP)).nextMark(NO_ANSWER, true);
        for (int i = 0; i < 100; i++) {
            instances.nextRead(NO_ANSWER);
        }
        assertThat(handle(Requests.replace()).status()).isEqualTo(Status.UNKNOWN_EFFECT);
        assertThat(instances.marked()).hasSize(1);
    }

    @Test
    void trafficIsSwitchedAndTheUndoIsKept() throws InterruptedException {
        var ending = handle(Requests.failOver(1));
        assertThat(ending.status()).isEqualTo(Status.SUCCEEDED);
        assertThat(ending.undo()).isEqualTo("back to primary");
        assertThat(traffic.switched()).containsExactly(STANDBY);
    }

    @Test
    void trafficIsNotSwitchedTwice() throws InterruptedException {
        assertThat(new ActionHandlers(_ -> instances, Map.of(SERVICE, new InMemoryTrafficSwitch(STANDBY)), preflight,
                ClusterTasks.NONE)
                .handle(Requests.claim(Requests.failOver(1)), () -> refusal, ActionTimes.DEFAULT, clock)
                .status()).isEqualTo(Status.ALREADY_DONE);
    }

    @Test
    void anUnsuitableSwitchIsRefused() throws InterruptedException {
        traffic.nextPosition(new Position.Unclear("health check is HTTP"));
        assertThat(handle(Requests.failOver(1))).isEqualTo(new Next.End(Status.REFUSED, "dns: health check is HTTP"));
        traffic.nextSwitching(new Switching.Unclear("changed 3 times"));
        assertThat(handle(Requests.failOver(1)).status()).isEqualTo(Status.REFUSED);
    }

    @Test
    void aServiceWithoutAStrategyIsRefused() throws InterruptedException {
        var request = Requests.failOver(1);
        assertThat(new ActionHandlers(_ -> instances, Map.of(), preflight, ClusterTasks.NONE)
                .handle(Requests.claim(request), () -> refusal, ActionTimes.DEFAULT, clock)
                .status()).isEqualTo(Status.REFUSED);
    }

    private Next.End handle(ActionRequest request) throws InterruptedException {
        return new ActionHandlers(_ -> instances, Map.of(SERVICE, traffic), preflight, ClusterTasks.NONE)
                .handle(Requests.claim(request), () -> refusal, ActionTimes.DEFAULT, clock);
    }
}
