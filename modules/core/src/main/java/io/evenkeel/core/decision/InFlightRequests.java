package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.state.ClusterCapacity;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.InFlightRequest;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.order.StandingOrder;
import java.util.List;
import java.util.function.UnaryOperator;

/** Follows requests until their effect is seen or a person releases them. */
final class InFlightRequests {

    private final DecisionStep step;

    InFlightRequests(DecisionStep step) {
        this.step = step;
    }

    void onOutcome(ActionOutcome outcome) {
        var request = step.state().inFlight().get(outcome.request().id());
        if (request == null || !outcome.status().isEnd()) {
            return;
        }
        if (outcome.status().isEffective()) {
            step.state().put(request.done());
            if (request.request().command() instanceof Command.FailOver command) {
                moveService(command, request, FailoverTransition.State.FAILED_OVER, outcome.detail());
            }
            return;
        }
        String reason = outcome.status() + ": " + outcome.detail();
        var retryAfter = step.policy().retryAfter();
        switch (outcome.status()) {
            case REFUSED -> {
                step.state().recentActions().remove(outcome.request().id());
                giveUp(request, fault -> fault.refused(step.now(), retryAfter), reason);
            }
            case POSTPONED -> {
                step.state().recentActions().remove(outcome.request().id());
                giveUp(request, fault -> fault.postponed(step.now(), outcome.detail()), reason);
            }
            case FAILED -> giveUp(request, fault -> fault.failed(step.now().plus(retryAfter)), reason);
            case UNKNOWN_EFFECT -> {
                giveUp(request, fault -> fault.postponed(step.now(), outcome.detail()), reason);
                if (request.request().command() instanceof Command.ReplaceInstance) {
                    // AWS may have done it: no other node is replaced until a next request has read that.
                    step.state().put(request);
                }
            }
            case STARTED, SUCCEEDED, ALREADY_DONE -> throw new IllegalStateException(reason);
        }
    }

    /** A person has checked the subject: overdue requests stop blocking, and the gates decide again. */
    void release(StandingOrder order) {
        step.state()
                .inFlight()
                .values()
                .stream()
                .filter(request -> covers(order, request) && request.isOverdue(step.now()))
                .forEach(request -> giveUp(request, fault -> fault.retried(step.now()), "released by a person"));
    }

    private static boolean covers(StandingOrder order, InFlightRequest request) {
        return order.covers(request.cluster().value()) || order.covers(request.request().serialKey());
    }

    private void giveUp(InFlightRequest request, UnaryOperator<Fault> retry, String reason) {
        end(request, reason);
        var fault = step.state().faults().get(request.faultKey());
        if (fault != null) {
            step.state().put(retry.apply(fault));
        }
        if (request.request().command() instanceof Command.FailOver command) {
            moveService(command, request, FailoverTransition.State.ON_PRIMARY, reason);
        }
    }

    private void moveService(Command.FailOver command, InFlightRequest request, FailoverTransition.State to,
            String reason) {
        var service = step.state().services().get(command.service().value());
        if (service == null || service.status().version() != command.epoch()) {
            return;
        }
        boolean done = to == FailoverTransition.State.FAILED_OVER;
        step.move(
                new FailoverTransition(command.service(), done ? command.to() : command.from(), to, step.now(),
                        step.nextVersion(command.epoch()), command.epoch(), request.request().incident(), reason),
                done ? step.now() : service.lastFailoverAt());
    }

    /**
     * Ends replacements whose cluster has its data nodes again, and failovers that succeeded. A failover that no
     * process has carried out in time is tried again.
     */
    void finish() {
        for (var request : step.state().inFlight().values()) {
            if (request.request().command() instanceof Command.FailOver && !request.effective()
                    && request.isOverdue(step.now())) {
                giveUp(request, fault -> fault.retried(step.now()), "no process has carried it out");
                continue;
            }
            boolean known = request.effective() || request.isOverdue(step.now());
            if (known && (request.dataNodes() == 0 || isRestored(request))) {
                end(request, "the cluster has its data nodes again");
            } else if (request.effective()) {
                report(request);
            }
        }
    }

    /** The cluster has as many data nodes as before, or all that its Auto Scaling groups want by now. */
    private boolean isRestored(InFlightRequest request) {
        var cluster = step.state().cluster(request.cluster());
        return cluster.state() == ClusterState.RETIRED || cluster.dataNodesUp(request.excused()) >= request.dataNodes()
                || (request.request().command() instanceof Command.ReplaceInstance replace
                        && new ClusterCapacity(cluster, step.state().facts(request.cluster()))
                                .isWhole(request.request().issuedAt(), replace.instanceId()));
    }

    private void end(InFlightRequest request, String reason) {
        step.state().inFlight().remove(request.request().id());
        if (!request.progress().isEmpty()) {
            publish(request, Verdict.DONE, reason);
        }
    }

    /** Publishes each step once, and again when it is overdue or AWS cannot launch an instance. */
    private void report(InFlightRequest request) {
        if (request.request().command() instanceof Command.ReplaceInstance replace) {
            var cluster = step.state().cluster(request.cluster());
            var at = ReplacementStep.of(replace, cluster);
            String failure = at == ReplacementStep.LAUNCHING ? launchFailure(request.cluster(), replace) : "";
            var verdict = request.isOverdue(step.now()) || !failure.isEmpty() ? Verdict.OVERDUE : Verdict.IN_PROGRESS;
            if (!request.progress().equals(verdict + " " + at)) {
                step.state().put(request.at(verdict + " " + at));
                publish(request, verdict,
                        (failure.isEmpty() ? at.text() : "AWS cannot launch a new instance: " + failure) + " ("
                                + replace.instanceId() + " in " + replace.autoScalingGroup() + "), "
                                + cluster.dataNodesUp(request.excused()) + " of " + request.dataNodes()
                                + " data nodes are UP" + (verdict == Verdict.OVERDUE ? ". " + at.advice() : ""));
            }
        }
    }

    private String launchFailure(ClusterId cluster, Command.ReplaceInstance replace) {
        var group = step.state().facts(cluster).facts().scalingGroups().get(replace.autoScalingGroup());
        return group == null ? "" : group.launchFailure();
    }

    private void publish(InFlightRequest request, Verdict verdict, String reason) {
        var made = request.request();
        step.publish(new Decision(made.incident(), subject(made.command()), Decision.Action.of(made.command()), verdict,
                reason, List.of(), made.id(), step.now(), step.now(), made.transitionVersion(),
                step.policy().revision()));
    }

    private static String subject(Command command) {
        return switch (command) {
            case Command.ReplaceInstance replace -> replace.node().toString();
            case Command.FailOver over -> over.service().value();
        };
    }
}
