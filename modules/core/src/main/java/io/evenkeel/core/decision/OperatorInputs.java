package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Applies operator commands, releases overrides, and expires both. */
final class OperatorInputs {

    private static final Duration HOUR = Duration.ofHours(1);
    /**
     * How long a {@code resume} command is remembered. It must outlast the cool-down that it ends, and this is the
     * longest possible cool-down after a replacement.
     */
    private static final Duration RESUMED_FOR = Duration.ofDays(7);
    /**
     * How long the DECISION application remembers when a hold or another stop ended. The delay {@code replaceAfter}
     * restarts at that time, so this is longer than the longest possible {@code replaceAfter}.
     */
    private static final Duration ENDED_STOPS_KEPT = Duration.ofDays(2);

    private final DecisionStep step;

    OperatorInputs(DecisionStep step) {
        this.step = step;
    }

    void onReleased(String key) {
        step.state().overrides().stream().filter(override -> override.key().equals(key)).forEach(this::end);
    }

    private void end(OperatorOverride override) {
        step.state().storedOverrides().remove(override.key());
        var expiry = override.expiresAt().orElse(step.now());
        step.state().end(override, expiry.isBefore(step.now()) ? expiry : step.now());
    }

    void onOperatorCommand(OperatorCommand command) {
        if (!command.activeAt(step.now()) || step.state().isDone(command)) {
            return;
        }
        switch (command.instruction()) {
            case Instruction.Approve approval -> approve(command, approval);
            case Instruction.Resume resume -> resume(command, resume);
            case Instruction.Start start -> {
                step.state().finish(command);
                new Operations(step).start(command, start);
            }
            case Instruction.Acknowledge _,
                    Instruction.Note _ -> {
                // These commands affect only notifications and the history.
            }
        }
    }

    private void approve(OperatorCommand command, Instruction.Approve approval) {
        for (var fault : step.state().faults().values()) {
            if (fault.incident().equals(approval.incident()) && fault.subject().equals(approval.subject())) {
                step.state().put(fault.approved(step.now()));
            }
        }
        step.state().put(command, approval);
    }

    private void resume(OperatorCommand command, Instruction.Resume resume) {
        var subject = resume.subject();
        if (subject.equals(Subject.everything()) && step.state().circuitBreaker().isEmpty()) {
            // Storing the resumption would reset the incident count of a circuit breaker that has not tripped.
            return;
        }
        String reason = "resumed by " + command.by() + ": " + command.reason();
        new Freezes(step).resume(subject, reason);
        new ReplacementRules(step).resume(subject.toString(), reason);
        var isolation = step.state().isolations().get(subject.toString());
        if (isolation != null) {
            step.state().isolations().remove(subject.toString());
            step.publish(isolation.incident(), isolation.cause(), Stop.Status.ENDED, reason);
        }
        step.state().put(command, resume);
    }

    void expire() {
        step.state().overrides().stream().filter(override -> !override.activeAt(step.now())).forEach(this::end);
        var gaps = step.state().clock().gaps();
        step.state().endedStops().removeIf(ended -> gaps.after(ended.at(), ENDED_STOPS_KEPT).isBefore(step.now()));
        step.state().operatorCommands().removeIf(this::isOver);
        var kept = longestMemory();
        step.state().recentActions().removeIf(action -> gaps.after(action.at(), kept).isBefore(step.now()));
    }

    private boolean isOver(OperatorCommand command) {
        return command.instruction() instanceof Instruction.Resume
                ? command.givenAt().plus(RESUMED_FOR).isBefore(step.now())
                : !command.activeAt(step.now());
    }

    /** Returns how long recent actions are kept: the longest period over which any gate counts them. */
    private Duration longestMemory() {
        var safety = step.policy().safety();
        return Collections.max(List.of(HOUR, safety.circuitBreaker().window(), safety.replaceCoolDown()));
    }
}
