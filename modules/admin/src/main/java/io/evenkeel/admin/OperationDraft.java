package io.evenkeel.admin;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.OperationPlan;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An operator command that has not been published yet, with the plan of what it would do now. */
public record OperationDraft(OperatorCommand command, OperationPlan plan) {

    /**
     * After this time, the DECISION application has responded to the command, or the command has expired. It includes
     * time for the response to arrive.
     */
    public static final Duration ANSWERED_WITHIN = OperatorCommand.STARTS_WITHIN.plusSeconds(15);

    public Instant draftedAt() {
        return command.givenAt();
    }

    public String incident() {
        return plan.start().incident();
    }

    /**
     * Returns the command line that stops the operation before it calls AWS. Returns empty for a cleanup, which cannot
     * be stopped.
     */
    public Optional<String> stopCommand() {
        return plan.start() instanceof Instruction.Unblock
                ? Optional.empty()
                : Optional.of(CommandLine.of(new Remedy.Hold(Subject.parse(plan.start().subject()))));
    }
}
