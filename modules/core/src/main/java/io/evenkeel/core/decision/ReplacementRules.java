package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.operation.Operation.Replacement;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.operation.Progress;
import io.evenkeel.core.decision.state.ClusterCapacity;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.order.StandingOrder;

/**
 * The steps of a replacement.
 *
 * <pre>
 * MARKING_UNHEALTHY  AWS has accepted -> TERMINATING        no effect -> end; the gates decide again
 * TERMINATING        the old instance is gone -> LAUNCHING
 * LAUNCHING          a new instance runs -> JOINING
 * JOINING            the cluster has its data nodes again -> end
 * </pre>
 *
 * After {@code replaceWithin} it is overdue. It then blocks other replacements until it ends or a person releases it.
 */
final class ReplacementRules {

    private final DecisionStep step;

    ReplacementRules(DecisionStep step) {
        this.step = step;
    }

    Replacement start(String id, OperationCause cause, GateContext.Replacement context) {
        var excused = context.excused();
        var deadline = step.now().plus(step.policy().replaceWithin());
        var progress = Progress.start(OperationStep.MARKING_UNHEALTHY, step.now(), deadline);
        var replacement = new Replacement(id, cause, context.command(), progress,
                context.cluster().dataNodesExpected() - excused.size(), excused);
        step.state().put(replacement);
        return replacement;
    }

    void onOutcome(Replacement replacement, ActionOutcome outcome) {
        if (outcome.status().isEffective()) {
            follow(replacement);
        } else if (!isAccepted(replacement)) {
            new Faults(step).retry(replacement, outcome);
            // If AWS may have done it, no other node is replaced until a next request has read that.
            if (outcome.status() != Status.UNKNOWN_EFFECT) {
                end(replacement, outcome.detail());
            }
        }
    }

    void advance(Replacement replacement) {
        if (isAccepted(replacement) || (replacement.progress().isPastDeadline(step.now()) && isRestored(replacement))) {
            follow(replacement);
        }
    }

    /** A person has checked the subject: overdue replacements stop blocking, and the gates decide again. */
    void release(StandingOrder hold) {
        for (var replacement : step.state().operations(Replacement.class)) {
            boolean covered =
                    hold.covers(replacement.cluster().value()) || hold.covers(replacement.command().serialKey());
            if (covered && replacement.progress().isPastDeadline(step.now())) {
                end(replacement, "released by a person");
                new Faults(step).retry(replacement);
            }
        }
    }

    private static boolean isAccepted(Replacement replacement) {
        return replacement.step() != OperationStep.MARKING_UNHEALTHY;
    }

    /** Publishes each step once, and again when it is overdue or AWS cannot launch an instance. */
    private void follow(Replacement replacement) {
        if (isRestored(replacement)) {
            end(replacement, "the cluster has its data nodes again");
            return;
        }
        var progress = replacement.progress().at(observedStep(replacement), replacement.progress().deadline());
        String failure = progress.step() == OperationStep.LAUNCHING ? launchFailure(replacement) : "";
        boolean overdue = progress.isPastDeadline(step.now()) || !failure.isEmpty();
        var next = replacement.with(overdue ? progress.overdue() : progress);
        if (!next.equals(replacement)) {
            step.state().put(next);
            report(next, failure.isEmpty() ? next.step().text() : "AWS cannot launch a new instance: " + failure);
        }
    }

    private void report(Replacement replacement, String what) {
        var command = replacement.command();
        int up = step.state().cluster(replacement.cluster()).dataNodesUp(replacement.excused());
        String line = what + " (" + command.instanceId() + " in " + command.autoScalingGroup() + "), " + up + " of "
                + replacement.dataNodes() + " data nodes are UP";
        if (replacement.progress().reportedOverdue()) {
            step.report(replacement, Verdict.OVERDUE, line + ". " + advice(replacement.step()));
        } else {
            step.report(replacement, Verdict.IN_PROGRESS, line);
        }
    }

    private static String advice(OperationStep overdue) {
        return switch (overdue) {
            case TERMINATING -> "Check the group for lifecycle hooks and suspended processes";
            case JOINING -> "Check the log of Elasticsearch on the new instance";
            default -> "Check the activity of the group";
        };
    }

    private OperationStep observedStep(Replacement replacement) {
        var nodes = step.state().cluster(replacement.cluster()).nodes();
        var old = nodes.get(replacement.command().node().name());
        if (old != null && old.expected() && old.target().incarnation().equals(replacement.command().instanceId())) {
            return OperationStep.TERMINATING;
        }
        boolean joining = nodes.values()
                .stream()
                .anyMatch(node -> node.target().holdsData() && node.state() == NodeState.JOINING);
        return joining ? OperationStep.JOINING : OperationStep.LAUNCHING;
    }

    private String launchFailure(Replacement replacement) {
        var groups = step.state().facts(replacement.cluster()).facts().scalingGroups();
        var group = groups.get(replacement.command().autoScalingGroup());
        return group == null ? "" : group.launchFailure();
    }

    /** The cluster has as many data nodes as before, or all that its Auto Scaling groups want by now. */
    private boolean isRestored(Replacement replacement) {
        var cluster = step.state().cluster(replacement.cluster());
        var capacity = new ClusterCapacity(cluster, step.state().facts(replacement.cluster()));
        return cluster.state() == ClusterState.RETIRED
                || cluster.dataNodesUp(replacement.excused()) >= replacement.dataNodes()
                || capacity.isWhole(replacement.progress().startedAt(), replacement.command().instanceId());
    }

    private void end(Replacement replacement, String reason) {
        step.state().operations().remove(replacement.id());
        if (isAccepted(replacement)) {
            step.report(replacement, Verdict.DONE, reason);
        }
    }
}
