package io.evenkeel.core.decision;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Mandate;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.OperationStep.Stage;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.operation.Operation.Cleanup;
import io.evenkeel.core.decision.operation.Operation.Replacement;
import io.evenkeel.core.decision.operation.Operation.Switch;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Drives all operations. It starts those that operators request, passes outcomes and the time to the rules of each
 * operation, and publishes the action requests that are due.
 */
final class Operations {

    private final DecisionStep step;

    Operations(DecisionStep step) {
        this.step = step;
    }

    /**
     * Starts the operation of an operator command, or refuses it. A command is decided once and immediately: it never
     * waits for a gate.
     */
    void start(OperatorCommand operatorCommand, Instruction.Start start) {
        var plan = OperationPlan.of(step.state(), step.policy(), operatorCommand, start, step.now());
        var context = plan.context();
        if (context == null || plan.blocking().isPresent()) {
            refuse(operatorCommand, plan);
            return;
        }

        String forced = start.forced().isEmpty() ? "" : ", who forces " + start.forced();
        String reason = "requested by " + operatorCommand.by() + forced + ": " + operatorCommand.reason();
        var cause = new OperationCause.ByOperator(start.incident(), reason,
                new Mandate(operatorCommand.by(), operatorCommand.givenAt(), plan.waived()));
        Operation operation = switch (context) {
            case GateContext.ManualSwitch move when start instanceof Instruction.Switch manual ->
                new SwitchRules(step).start(operatorCommand.id(), cause, move,
                        plan.steps().contains(OperationStep.CATCHING_UP), manual.within());
            case GateContext.ManualSwitch move -> new CleanupRules(step).unblock(cause, move.service().id(), move.to());
            case GateContext.ManualReplacement node when node.drains() && start instanceof Instruction.Replace manual ->
                new ReplacementRules(step).startDraining(operatorCommand.id(), cause, node, manual.within());
            case GateContext.ManualReplacement node ->
                new ReplacementRules(step).start(operatorCommand.id(), cause, node);
        };
        // The state may have changed since the operator saw the plan.
        String risk = operation instanceof Switch move && !move.catchesUp() ? ". Writes may be lost" : "";
        publish(Verdict.ACT, reason + risk, plan, operation.id());
        step.report(operation, OperationProgress.Status.IN_PROGRESS, operation.step().text());
    }

    private void refuse(OperatorCommand operatorCommand, OperationPlan plan) {
        var gate = plan.blocking().orElseThrow();

        String reason = "the command of " + operatorCommand.by() + " is refused. " + gate.gate() + ": " + gate.detail();
        publish(Verdict.REFUSE, reason, plan, null);
    }

    private void publish(Verdict verdict, String reason, OperationPlan plan, @Nullable String requestId) {
        var action = plan.start() instanceof Instruction.Replace ? Action.REPLACE_INSTANCE : Action.FAIL_OVER;
        step.publish(new ActionVerdict(plan.start().incident(), plan.start().subject(), action, verdict, reason,
                plan.gates(), requestId, step.now(), null, null, step.policy().revision(), List.of()));
    }

    void onOutcome(ActionOutcome outcome) {
        for (var operation : step.state().operations().values()) {
            if (outcome.status().isEnd() && operation.stepCommand().isPresent()
                    && operation.requestId().equals(outcome.request().id())) {
                switch (operation) {
                    case Replacement replacement -> new ReplacementRules(step).onOutcome(replacement, outcome);
                    case Switch move -> new SwitchRules(step).onOutcome(move, outcome);
                    case Cleanup cleanup -> new CleanupRules(step).onOutcome(cleanup, outcome);
                }
            }
        }
    }

    /**
     * Advances each replacement, switch and cleanup. A step ends when its effect is visible, when an override stops it,
     * or when it is past its deadline.
     */
    void advance() {
        for (var operation : step.state().operations().values()) {
            switch (operation) {
                case Replacement replacement -> new ReplacementRules(step).advance(replacement);
                case Switch move -> new SwitchRules(step).advance(move);
                case Cleanup cleanup -> new CleanupRules(step).advance(cleanup);
            }
        }
        new CleanupRules(step).unblockActiveClusters();
    }

    /**
     * Returns why an operation must be abandoned: an override stops it, or it has timed out. Always empty once the call
     * to AWS is requested, because only the outcome of that call shows whether the change was made.
     */
    Optional<String> obstacle(Operation operation) {
        var progress = operation.progress();
        if (progress.step().stage() != Stage.PREPARE) {
            return Optional.empty();
        }
        if (progress.isPastDeadline(step.now())) {
            long seconds = Duration.between(progress.startedAt(), step.now()).toSeconds();
            return Optional.of("timed out after " + seconds + " s: "
                    + (progress.finding() == null ? progress.step().text() : progress.finding()));
        }
        return GateAnswer.describeFirstBlocking(Gates.onOverrides(operation.command(), operation.cause().mandate(),
                step.state().overrides(), step.now()));
    }

    void publishRequests() {
        for (var operation : step.state().operations().values()) {
            if (operation.progress().isRequestDue(step.now())) {
                operation.stepCommand().ifPresent(command -> request(operation, command));
            }
        }
    }

    private void request(Operation operation, Command command) {
        var requested =
                operation.with(operation.progress().requested(command.cleansUp() ? step.outcomeDeadline() : null));
        var cause = operation.cause();
        step.state().put(requested);
        step.publish(new DecisionOutput.Requested(new ActionRequest(requested.requestId(), cause.incident(), command,
                step.now(), step.now().plus(DecisionPolicy.ACT_WITHIN), cause.transitionVersion(),
                step.policy().revision(), cause.reason(), cause.mandate())));
    }
}
