package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.operation.Operation.Switch;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.operation.Progress;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import java.time.Duration;
import java.util.Optional;

/**
 * The steps of a switch. A service has at most one.
 *
 * <pre>
 * MOVING_TRAFFIC    AWS has accepted -> AWAITING_CLIENTS     no effect, or no outcome in time -> given up
 * AWAITING_CLIENTS  the name leads there, and a search works -> end     after five minutes: overdue
 * </pre>
 */
final class SwitchRules {

    /** Route 53 needs up to 60 s, and resolvers keep the old answer for its TTL. */
    private static final Duration REACHED_WITHIN = Duration.ofMinutes(5);

    private final DecisionStep step;

    SwitchRules(DecisionStep step) {
        this.step = step;
    }

    Switch start(String id, OperationCause cause, Service service) {
        forget(service.id(), "another switch has begun");
        var command = new ServiceRules(step).beginSwitch(service, cause.incident(), "requested " + id);
        // A process may claim the request just before it expires.
        var deadline = step.now().plus(step.policy().actWithin()).plus(ActionRequest.LONGEST_LEASE);
        var move = new Switch(id, cause, command, Progress.start(OperationStep.MOVING_TRAFFIC, step.now(), deadline));
        step.state().put(move);
        return move;
    }

    void onOutcome(Switch move, ActionOutcome outcome) {
        if (move.step() != OperationStep.MOVING_TRAFFIC) {
            return;
        }
        if (outcome.status().isEffective()) {
            awaitClients(move, outcome.detail());
        } else {
            giveUp(move, outcome.status() + ": " + outcome.detail());
            new Faults(step).retry(move, outcome);
        }
    }

    void advance(Switch move) {
        if (!move.progress().isPastDeadline(step.now()) || move.progress().reportedOverdue()) {
            return;
        }
        if (move.step() == OperationStep.MOVING_TRAFFIC) {
            giveUp(move, "no process has carried it out");
            new Faults(step).retry(move);
        } else {
            step.state().put(move.with(move.progress().overdue()));
            step.report(move, Verdict.OVERDUE, "clients do not reach " + move.command().to() + " after "
                    + REACHED_WITHIN.toMinutes() + " min: " + whyLate(move));
        }
    }

    /** Route 53 leads to the other cluster now. */
    void awaitClients(Switch move, String reason) {
        new ServiceRules(step).complete(move, reason);
        var next = move.with(move.progress().at(OperationStep.AWAITING_CLIENTS, step.now().plus(REACHED_WITHIN)));
        step.state().put(next);
        step.report(next, Verdict.IN_PROGRESS, next.step().text() + " to " + move.command().to());
    }

    private String whyLate(Switch move) {
        var traffic = step.state().traffic().get(move.command().subject());
        if (traffic == null) {
            return "there is no DNS result for the service";
        }
        if (!traffic.check().problems().isEmpty()) {
            return String.join("; ", traffic.check().problems());
        }
        return traffic.check().name().equals(move.command().to().value())
                ? "searches there fail"
                : "the name still leads to the other cluster. Check its TTL and the resolver";
    }

    private void giveUp(Switch move, String reason) {
        step.state().operations().remove(move.id());
        new ServiceRules(step).giveUp(move, reason);
    }

    Optional<Switch> of(ServiceId service) {
        return step.state()
                .operations(Switch.class)
                .stream()
                .filter(move -> move.command().service().equals(service))
                .findFirst();
    }

    /** Ends the switch of the service, if it has one. */
    void forget(ServiceId service, String reason) {
        of(service).ifPresent(move -> {
            step.state().operations().remove(move.id());
            step.report(move, Verdict.DONE, reason);
        });
    }
}
