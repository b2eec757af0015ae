package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.FailOver;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRelease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopSignalsTest {

    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ActionRequest REPLACE =
            request(new ReplaceInstance(new NodeId(PRIMARY, "data-1"), "es-data", "i-0123456789abcdef0"));

    private long nanos = Duration.ofHours(1).toNanos();
    private final StopSignals signals = new StopSignals(() -> nanos);

    @Test
    void everyGatePassesWhenNothingStopsTheCall() {
        arrive(T0);
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
        assertThat(signals.refusal(failOver(7), 0)).isEmpty();
        assertThat(signals.nowForClaims()).hasValue(T0);
    }

    @Test
    void aRequestIsValidUpToItsDeadlineAndNotAfter() {
        arrive(T0.plusSeconds(300));
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
        arrive(T0.plusSeconds(300).plusMillis(1));
        assertThat(gate(REPLACE)).hasValue("deadline");
    }

    @Test
    void aTickOlderThanTwoSecondsRefuses() {
        arrive(T0);
        pass(Duration.ofSeconds(2));
        signals.overridesComplete(nanos);
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(signals.refusal(REPLACE, 0))
                .hasValue("input-lag: this process is 2001 ms behind Kafka, at most 2000 ms are allowed");
        assertThat(signals.nowForClaims()).isEmpty();
    }

    @Test
    void anOlderTickDoesNotTurnTimeBack() {
        arrive(T0.plusSeconds(1));
        arrive(T0);
        assertThat(signals.now()).hasValue(T0.plusSeconds(1));
    }

    @Test
    void aRequestExpiresWhenTheClockGoesBack() {
        arrive(T0);
        arrive(T0.minusSeconds(600));
        arrive(T0.plusSeconds(1));

        assertThat(gate(REPLACE)).hasValue("deadline");
    }

    @Test
    void withoutAnyTickNothingIsDone() {
        signals.overridesComplete(nanos);
        assertThat(gate(REPLACE)).hasValue("input-lag");
        assertThat(signals.nowForClaims()).isEmpty();
    }

    @Test
    void untilOverridesAreReadNothingIsDone() {
        signals.tick(T0);
        assertThat(gate(REPLACE)).hasValue("overrides");
        assertThat(signals.nowForClaims()).isEmpty();
    }

    @Test
    void overridesThatWereCompleteTwoSecondsAgoMayMissAHold() {
        arrive(T0);
        pass(Duration.ofMillis(2001));
        signals.tick(T0.plusSeconds(2));
        assertThat(gate(REPLACE)).hasValue("overrides");
    }

    @ParameterizedTest
    @CsvSource({"HOLD,primary,hold,hold", "HOLD,*,hold,hold", "HOLD,search,,hold", "HOLD,standby,,hold",
            "SILENCE,primary,,", "ARM,*,,", "HOLD,other,,", "HOLD,primary/data-1,hold,", "HOLD,primary/data-2,,",
            "HOLD,es-data,,"})
    void overridesStopWhatTheyCover(OperatorOverride.Kind kind, String subject, String replaceGate,
            String failOverGate) {
        arrive(T0);
        signals.put(override(kind, subject, T0.plusSeconds(60)));
        assertThat(gate(REPLACE)).isEqualTo(Optional.ofNullable(replaceGate));
        assertThat(gate(failOver(7))).isEqualTo(Optional.ofNullable(failOverGate));
    }

    @Test
    void anExpiredHoldHoldsNoLonger() {
        arrive(T0.plusSeconds(60));
        signals.put(override(OperatorOverride.Kind.HOLD, "primary", T0.plusSeconds(60)));
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
    }

    @Test
    void aTombstoneReleasesAHoldButNotOneOfEverything() {
        arrive(T0);
        signals.put(override(OperatorOverride.Kind.HOLD, "primary", T0.plusSeconds(60)));
        signals.release("hold/primary#1");
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
        signals.put(override(OperatorOverride.Kind.HOLD, "*", T0.plusSeconds(60)));
        signals.release("hold/*#1");
        assertThat(gate(REPLACE)).hasValue("hold");
        signals.put(new OverrideRelease("hold/*#1", Author.verified("ann"), "test"));
        assertThat(signals.refusal(REPLACE, 0)).isEmpty();
    }

    @Test
    void anOldServiceVersionIsRefused() {
        arrive(T0);
        assertThat(signals.refusal(failOver(7), 8)).hasValue("service-version: 7 is older than 8");
        assertThat(signals.refusal(failOver(8), 8)).isEmpty();
    }

    /** A tick arrives, and all overrides are read. */
    private void arrive(Instant tick) {
        signals.tick(tick);
        signals.overridesComplete(nanos);
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private Optional<String> gate(ActionRequest request) {
        return signals.refusal(request, 0).map(refusal -> refusal.substring(0, refusal.indexOf(':')));
    }

    private static ActionRequest failOver(long serviceVersion) {
        return request(new FailOver(new ServiceId("search"), PRIMARY, new ClusterId("standby"), serviceVersion));
    }

    private static ActionRequest request(Command command) {
        return new ActionRequest("incident-1/1", "incident-1", command, T0, T0.plusSeconds(300), 1, "rev", "test");
    }

    /** The policy in force may be newer than the file. */
    @Test
    void aProcessWhoseFileIsNotArmedOnlyDoesWhatAnOverrideArms() {
        var unarmed = new StopSignals(() -> nanos, false);
        unarmed.tick(T0);
        unarmed.overridesComplete(nanos);
        assertThat(unarmed.refusal(REPLACE, 0)).hasValueSatisfying(why -> assertThat(why).startsWith("armed: "));
        unarmed.put(new OperatorOverride.Arm(new OperatorOverride.Terms("1", Subject.parseWithAction("primary/replace"),
                Author.verified("ann"), "test", T0, Expiry.never())));
        assertThat(unarmed.refusal(REPLACE, 0)).isEmpty();
        assertThat(unarmed.refusal(failOver(7), 0)).isPresent();
    }

    private static OperatorOverride override(OperatorOverride.Kind kind, String subject, Instant until) {
        return kind.with(new OperatorOverride.Terms("1", kind.subject(subject), Author.verified("ann"), "test", T0,
                new Expiry.At(until)));
    }
}
