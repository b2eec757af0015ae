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
import io.evenkeel.core.order.OrderKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/**
 * The alert rules: state, policy, input and time in; a changed state and alerts out. There is one open alert per
 * subject. It says what is wrong now and what happens about it, so it is published again when that changes. Who is
 * notified, and what silences and inhibitions suppress, is up to
 * {@link io.evenkeel.core.notification.NotificationRules}.
 *
 * <pre>
 * node     DOWN: WARN, and PAGE after two minutes if it is master-eligible and no further voter may fail
 *          UNREACHABLE: WARN, and PAGE after two minutes
 *          both times start again when its cluster returns from FAILED or QUORUM_LOST
 *          it answers: PAGE for a full disk, WARN if it is slow, and as UNREACHABLE for errors
 *          FLAPPING, UNKNOWN: WARN.   RECOVERING: INFO
 *          it was replaced, and the new one is not UP yet: WARN, and PAGE once that takes too long
 * vantage  SILENT, UNRELIABLE: WARN, once for all clusters
 * cluster  FAILED: PAGE, and WARN once its services work again.   QUORUM_LOST: PAGE.   DEGRADED, UNKNOWN: WARN
 *          OVERLOADED, or too many searches fail or are slow: PAGE, and WARN if it is not active
 * service  runs on its standby, or that is behind: WARN.   Writes are split or rejected, an index is lost: PAGE
 *          has been unable to fail over for 30 minutes, although it is armed and both clusters are healthy: PAGE
 *          Route 53 decides although Evenkeel is armed: INFO, and PAGE once that lasts
 * stops    tripped brake, a rule that threw: PAGE.   Storm, impaired zone: PAGE after 20 seconds
 * health   a partition has been more than 5 s behind for a minute: PAGE
 * clock    the time of the rules is ahead of Kafka's: PAGE at once
 * blind    no cluster is known to work, no action is carried out, no pager delivers, each for two minutes: PAGE
 * channel  does not deliver: WARN
 * process  reports a problem: with its severity, until the process reports the end
 * drill    was killed, or cannot undo its fault: PAGE
 * resolved node UP, DRAINING or RETIRED; vantage VOTING; cluster HEALTHY; service on its primary; nothing stops actions
 * </pre>
 */
public final class AlertRules {

    /** The person who starts Evenkeel on new topics needs no page. */
    private static final Duration ARMED_WITHIN = Duration.ofSeconds(90);

    private final AlertStep step;

    private AlertRules(AlertStep step) {
        this.step = step;
    }

    /** Applies one input, or throws and changes nothing. */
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
                // DECISION repeats each state.
                if (!status.equals(step.state().services().get(status.service().value()))) {
                    new ClusterAlerts(step).on(status);
                    new NodeAlerts(step).onServiceMoved();
                }
            }
            case AlertInput.Delivered(var delivery) -> new ObserverAlerts(step).on(delivery);
            case AlertInput.Drilled(var run) -> new DrillAlerts(step).on(run);
            case AlertInput.Reported(var problem) -> {
                onProblem(problem);
                noteObstacle(problem);
            }
        }
    }

    private void apply(DecisionInput input) {
        switch (input) {
            case DecisionInput.NodeChanged(var transition) -> new NodeAlerts(step).on(transition);
            case DecisionInput.VantageChanged(var transition) -> new ObserverAlerts(step).on(transition);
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
            case DecisionInput.ReplicationRead(var reading) -> step.state().comparisons().add(reading, step.now());
            case DecisionInput.MarkRead(var reading) -> new ClusterAlerts(step).on(reading);
            case DecisionInput.Ticked() -> {
                new NodeAlerts(step).onTick();
                new StopAlerts(step).onTick();
                new ClusterAlerts(step).onTick();
                new DataAlerts(step).onTick();
                new DrillAlerts(step).onTick();
                new ObserverAlerts(step).onTick();
                step.state()
                        .lostOrders()
                        .values()
                        .stream()
                        .filter(order -> order.setAt().plus(ARMED_WITHIN).isBefore(step.now()))
                        .forEach(order -> onProblem(RunProblems.ordersLost(order.reason())));
            }
            case DecisionInput.StandingOrderSet(var order) -> {
                if (order.key().equals(OrderKeys.AFTER_LOSS)) {
                    step.state().lostOrders().put(order.key(), order);
                }
            }
            case DecisionInput.StandingOrderReleased(var key) -> {
                if (step.state().lostOrders().contains(key)) {
                    step.state().lostOrders().remove(key);
                    onProblem(ProblemReported.resolved(AlertName.ORDERS_LOST, "orders",
                            "A person has ended the dry run"));
                }
            }
            case DecisionInput.OneTimeOrderGiven _,
                    DecisionInput.FactsRead _,
                    DecisionInput.RuleFailed _ -> {
                // They matter only if they change a decision, and that arrives too.
            }
        }
    }

    /** The person who gives an order sees its verdict, so that needs no alert. */
    private void onVerdict(ActionVerdict verdict) {
        if (verdict.answersOrder()) {
            return;
        }
        new ObserverAlerts(step).requested(verdict);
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

    /** No headline may say that Evenkeel acts while a file stops it. */
    private void noteObstacle(ProblemReported problem) {
        var obstacles = step.state().obstacles();
        boolean fires = problem.status() == Alert.Status.FIRING;
        if (problem.name() != AlertName.HOLD_FILE || fires == obstacles.contains(problem.key())) {
            return;
        }
        if (fires) {
            obstacles.put(problem.key(), problem.title());
        } else {
            obstacles.remove(problem.key());
        }
        step.state().clusters().values().forEach(cluster -> new ClusterAlerts(step).update(cluster.cluster()));
        step.state().nodes().values().forEach(node -> new NodeAlerts(step).update(node.node().toString()));
    }

    /** An operation has no alert of its own before AWS has accepted its change. */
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
        new ObserverAlerts(step).on(outcome);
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
