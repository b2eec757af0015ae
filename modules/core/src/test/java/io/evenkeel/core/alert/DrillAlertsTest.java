package io.evenkeel.core.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionWorld;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.event.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DrillAlertsTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final DrillRun RUN =
            run(new DrillRun.Target(DrillRun.Scope.NODE, DecisionWorld.PRIMARY, "d1", "i-1", "10.0.0.1"));

    private final List<Alert> alerts = new ArrayList<>();
    private final AlertState state = new AlertState(_ -> 3);
    private Instant now = T0;

    private static DrillRun run(DrillRun.Target target) {
        return new DrillRun("3f9a", "stop-node", Author.verified("ann"), new ServiceId("search"), target,
                DrillRun.Status.RUNNING, "stop-node", T0, null);
    }

    private void apply(AlertInput input) {
        alerts.addAll(AlertRules.apply(state, new AlertPolicy(List.of(), Set.of("pager")), input, now));
    }

    private void dies(String node) {
        apply(new AlertInput.Shared(
                new DecisionInput.NodeChanged(DecisionWorld.transition(node, NodeState.UP, NodeState.DOWN, T0, 1))));
    }

    private void tickAfter(Duration time) {
        now = now.plus(time);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
    }

    @Test
    void onlyTheNodeOfTheDrillIsMarked() {
        apply(new AlertInput.Drilled(RUN));

        dies("d1");
        dies("d2");

        assertThat(alerts).extracting(alert -> alert.subject() + " " + alert.label(Labels.DRILL))
                .containsExactly("primary/d1 stop-node", "primary/d2 ");
    }

    @Test
    void anAlertThatOutlastsItsDrillIsNoLongerMarked() {
        apply(new AlertInput.Drilled(RUN));
        dies("d1");

        apply(new AlertInput.Drilled(RUN.withUndo(null).withStatus(DrillRun.Status.ABORTED)));

        assertThat(alerts).extracting(Alert::hasDrill).containsExactly(true, false);
        assertThat(alerts).extracting(Alert::key).containsOnly(alerts.getFirst().key());
    }

    @Test
    void aKilledDrillPagesOnceUntilItIsUndone() {
        apply(new AlertInput.Drilled(RUN));
        tickAfter(Duration.ofSeconds(40));
        apply(new AlertInput.Drilled(RUN));
        tickAfter(Duration.ofSeconds(40));
        assertThat(alerts).isEmpty();

        tickAfter(Duration.ofSeconds(5));
        tickAfter(Duration.ofSeconds(5));
        apply(new AlertInput.Drilled(RUN.withUndo(null).withStatus(DrillRun.Status.ABORTED)));

        assertThat(alerts).extracting(Alert::status).containsExactly(Alert.Status.FIRING, Alert.Status.RESOLVED);
        assertThat(alerts.getFirst().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(alerts.getFirst().command()).isEqualTo("evenkeel drill undo");
        assertThat(state.drills().values()).isEmpty();
    }

    @Test
    void aDrillWhoseRecordIsLostDoesNotPageForEver() {
        apply(new AlertInput.Drilled(RUN));

        tickAfter(Duration.ofMinutes(1));
        tickAfter(Duration.ofDays(1));

        assertThat(alerts).extracting(Alert::status).containsExactly(Alert.Status.FIRING, Alert.Status.RESOLVED);
    }

    @Test
    void anUndoThatFailsPagesAtOnce() {
        apply(new AlertInput.Drilled(RUN.withStatus(DrillRun.Status.FAILED)));

        assertThat(alerts).extracting(alert -> alert.label(Labels.NAME)).containsExactly("DrillInterrupted");
    }

    @Test
    void aPageAboutTheNodeOfTheDrillIsReal() {
        var labels = Map.of(Labels.NAME, "ReplacementIncomplete", Labels.CLUSTER, "primary", Labels.NODE, "d1");

        assertThat(DrillAlerts.explains(RUN, Alert.Severity.WARN, labels)).isTrue();
        assertThat(DrillAlerts.explains(RUN, Alert.Severity.PAGE, labels)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void noDrillExplainsTheOtherClusterOrABlindEvenkeel(DrillRun.Scope scope) {
        var run = run(new DrillRun.Target(scope, DecisionWorld.PRIMARY));

        assertThat(AlertName.labels()).filteredOn(name -> !name.startsWith("Vantage") && !name.startsWith("Zone"))
                .noneMatch(name -> DrillAlerts.explains(run, Alert.Severity.WARN,
                        Map.of(Labels.NAME, name, Labels.CLUSTER, "standby", Labels.SERVICE, "search")))
                .noneMatch(name -> DrillAlerts.explains(run, Alert.Severity.WARN, Map.of(Labels.NAME, name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "$(reboot)", "-rf", "a;b", "a\nb"})
    void aNameThatCouldChangeAShellCommandIsRefused(String name) {
        assertThatThrownBy(() -> new DrillRun.Target(DrillRun.Scope.NODE, DecisionWorld.PRIMARY, name, null, null))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
