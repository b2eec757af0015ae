package io.evenkeel.core.alert;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.operator.OverrideKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/**
 * Turns health transitions, decisions, action outcomes and reported problems into alerts.
 *
 * <p>
 * The rules are deterministic: they take the state, the policy, one input and the time, update the state, and return
 * the alerts to publish. They do no I/O and read no clock. Calls for the same {@link AlertState} must not run
 * concurrently.
 *
 * <p>
 * Each subject has at most one open alert. The alert describes what is wrong now and what Evenkeel is doing about it,
 * so a new version is published whenever either changes. Routing, silences and inhibition are left to
 * {@link io.evenkeel.core.notification.NotificationRules}.
 *
 * <pre>
 * node     DOWN: WARN, then PAGE after two minutes if it is master-eligible and no further voter may fail
 *          UNREACHABLE: WARN, then PAGE after two minutes
 *          both delays restart when the cluster returns from FAILED or QUORUM_LOST
 *          still responds: PAGE for a full disk, WARN if it is slow, like UNREACHABLE for errors
 *          FLAPPING, UNKNOWN: WARN.   RECOVERING: INFO
 *          replaced, but the new node is not UP yet: WARN, then PAGE when it is overdue
 * vantage  SILENT, UNRELIABLE: WARN, one alert for all clusters
 * cluster  FAILED: PAGE, then WARN once its services work again.   QUORUM_LOST: PAGE.   DEGRADED, UNKNOWN: WARN
 *          OVERLOADED, or too many searches fail or are slow: PAGE, or WARN for a passive cluster
 * service  runs on its standby, or the standby lags: WARN.   Writes are split or rejected, an index is lost: PAGE
 *          has been unable to fail over for 30 minutes, although it is armed and both clusters are healthy: PAGE
 *          Route 53 decides although Evenkeel is armed: INFO, then PAGE if that persists
 * stops    tripped circuit breaker, exception in a rule: PAGE.   Storm, impaired zone: PAGE after 20 seconds
 * health   a partition has lagged by more than 5 s for a minute: PAGE
 * clock    the time of the rules is ahead of Kafka's: PAGE immediately
 * blind    no cluster is known to work, no action is executed, or no pager delivers, for two minutes: PAGE
 * channel  does not deliver: WARN
 * process  reports a problem: the reported severity, until the process resolves it
 * start    no alert. It defers the alerts that it explains: see {@link StartRules}
 * drill    was killed, or cannot undo its fault: PAGE
 * resolved node UP, DRAINING or RETIRED; vantage VOTING; cluster HEALTHY; service on its primary; nothing stops actions
 * </pre>
 */
public final class AlertRules {

    /**
     * How long OverridesLost waits before it fires. An operator who starts Evenkeel on new topics can end the dry run
     * within this time, and is then not paged.
     */
    private static final Duration ARMED_WITHIN = Duration.ofSeconds(90);

    private final AlertStep step;

    private AlertRules(AlertStep step) {
        this.step = step;
    }

    /** Applies one input and returns the alerts to publish. If a rule throws an exception, the state is unchanged. */
    public static List<Alert> apply(AlertState state, AlertPolicy policy, AlertInput input, Instant now) {
        var step = new AlertStep(state, policy, now);
        state.tables().attempt(() -> new AlertRules(step).apply(input));
        return step.alerts();
    }

    private void apply(AlertInput input) {
        switch (input) {
            case AlertInput.Shared(var shared) -> apply(shared);
            case AlertInput.Decided(ActionVerdict verdict) -> onVerdict(verdict);
            case AlertInput.Decided(OperationProgress progress) -> onProgress(progress);
            case AlertInput.Decided(Stop stop) -> new StopAlerts(step).on(stop);
            case AlertInput.ServiceMoved(var status) -> {
                new TrafficAlerts(step).on(status);
                // DECISION republishes unchanged states, which need no update.
                if (!status.equals(step.state().services().get(status.service().value()))) {
                    new ClusterAlerts(step).on(status);
                    new NodeAlerts(step).onServiceMoved();
                }
            }
            case AlertInput.Delivered(var delivery) -> new SelfMonitoringAlerts(step).on(delivery);
            case AlertInput.Drilled(var run) -> new DrillAlerts(step).on(run);
            case AlertInput.Reported(var problem) when StartProblems.isProgress(problem) ->
                new StartRules(step).on(problem);
            case AlertInput.Reported(var problem) -> {
                onProblem(problem);
                noteHoldFile(problem);
            }
        }
    }

    private void apply(DecisionInput input) {
        switch (input) {
            case DecisionInput.NodeChanged(var transition) -> new NodeAlerts(step).on(transition);
            case DecisionInput.VantageChanged(var transition) -> new SelfMonitoringAlerts(step).on(transition);
            case DecisionInput.ClusterChanged(var transition) -> new ClusterAlerts(step).on(transition);
            case DecisionInput.OutcomeReported(var outcome) -> onOutcome(outcome);
            case DecisionInput.HealthProgressed(var progress) ->
                step.state().watermarks().advance(progress.partition(), progress.evaluatedUpTo());
            case DecisionInput.TrafficChecked(var check) -> {
                new TrafficAlerts(step).on(check);
                new ClusterAlerts(step).on(check);
            }
            case DecisionInput.DataCompared(var comparison, var vantage, var receivedAt) ->
                step.state().comparisons().add(comparison, vantage, receivedAt);
            case DecisionInput.QueueRead(var reading) -> step.state().comparisons().add(reading, step.now());
            case DecisionInput.DefinitionsRead(var reading) -> step.state().comparisons().add(reading, step.now());
            case DecisionInput.ReplicationRead(var reading) -> new DataAlerts(step).on(reading);
            case DecisionInput.FallbackAliasRead(var reading) -> new ClusterAlerts(step).on(reading);
            case DecisionInput.Ticked() -> {
                new NodeAlerts(step).onTick();
                new StopAlerts(step).onTick();
                new ClusterAlerts(step).onTick();
                new DataAlerts(step).onTick();
                new DrillAlerts(step).onTick();
                new SelfMonitoringAlerts(step).onTick();
                new StartRules(step).onTick();
                step.state()
                        .lostOverrides()
                        .values()
                        .stream()
                        .filter(override -> override.setAt().plus(ARMED_WITHIN).isBefore(step.now()))
                        .forEach(override -> onProblem(RunProblems.overridesLost(override.reason())));
            }
            case DecisionInput.OverrideSet(var override) -> {
                if (override.key().equals(OverrideKeys.AFTER_LOSS)) {
                    step.state().lostOverrides().put(override.key(), override);
                }
            }
            case DecisionInput.OverrideReleased(var key) -> {
                if (step.state().lostOverrides().contains(key)) {
                    step.state().lostOverrides().remove(key);
                    onProblem(ProblemReported.resolved(AlertName.OVERRIDES_LOST, "overrides",
                            "An operator has ended the dry run"));
                }
            }
            case DecisionInput.OperatorCommandGiven _,
                    DecisionInput.FactsRead _,
                    DecisionInput.RuleFailed _ -> {
                // These inputs matter only if they change a decision, and the decision arrives as its own input.
            }
        }
    }

    /**
     * Passes the verdict on a replacement or a failover to the alert of its node or cluster. Verdicts on operator
     * commands are ignored, because the operator sees them directly.
     */
    private void onVerdict(ActionVerdict verdict) {
        if (verdict.isForOperatorCommand()) {
            return;
        }
        new SelfMonitoringAlerts(step).requested(verdict);
        switch (verdict.action()) {
            case REPLACE_INSTANCE -> new NodeAlerts(step).on(verdict);
            case FAIL_OVER -> new ClusterAlerts(step).on(verdict);
        }
    }

    private void onProblem(ProblemReported problem) {
        String subject = "*/" + problem.key();
        if (problem.status() == Alert.Status.RESOLVED) {
            step.resolve(subject, problem.title());
            return;
        }
        var labels = new TreeMap<>(problem.labels());
        labels.put(Labels.NAME, problem.name().label());
        var text = new AlertText(problem.title(), problem.lines(), problem.command());
        step.report(new Problem(subject, new IncidentId(problem.key(), step.now()).toString(), problem.severity(),
                labels, text, step.now()));
    }

    /**
     * Tracks hold files, which stop all actions while they exist, so that no alert title claims that Evenkeel is
     * acting.
     */
    private void noteHoldFile(ProblemReported problem) {
        var holdFiles = step.state().holdFiles();
        boolean fires = problem.status() == Alert.Status.FIRING;
        if (problem.name() != AlertName.HOLD_FILE || fires == holdFiles.contains(problem.key())) {
            return;
        }
        if (fires) {
            holdFiles.put(problem.key(), "a HOLD file exists on " + problem.source());
        } else {
            holdFiles.remove(problem.key());
        }
        step.state().clusters().values().forEach(cluster -> new ClusterAlerts(step).update(cluster.cluster()));
        step.state().nodes().values().forEach(node -> new NodeAlerts(step).update(node.node().toString()));
    }

    /**
     * Passes the progress of a replacement, switch or cleanup to its alert. A replacement or switch has no alert of its
     * own until AWS has accepted the change.
     */
    private void onProgress(OperationProgress progress) {
        var stage = progress.step().stage();
        if (stage == OperationStep.Stage.CLEAN_UP) {
            new CleanupAlerts(step).on(progress);
        } else if (stage == OperationStep.Stage.FOLLOW && progress.action() == Action.FAIL_OVER) {
            new TrafficAlerts(step).on(progress);
        } else if (stage == OperationStep.Stage.FOLLOW) {
            new NodeAlerts(step).on(progress);
        }
    }

    private void onOutcome(ActionOutcome outcome) {
        new SelfMonitoringAlerts(step).on(outcome);
        switch (outcome.request().command()) {
            case Command.ReplaceInstance replace -> new NodeAlerts(step).on(outcome, replace);
            case Command.FailOver over -> new ClusterAlerts(step).on(outcome, over);
            case Command.ClusterTask task -> {
                new CleanupAlerts(step).on(outcome, task);
                if (!outcome.status().isEffective() && task.change() instanceof Command.FailOver over) {
                    new ClusterAlerts(step).on(outcome, over);
                }
            }
        }
    }
}
