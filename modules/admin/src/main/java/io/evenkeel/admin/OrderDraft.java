package io.evenkeel.admin;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.OperationPlan;
import io.evenkeel.core.order.Instruction;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An order for an operation that is not given yet, and what it would do now. */
public record OrderDraft(OneTimeOrder order, OperationPlan plan) {

    /** By then DECISION has answered the order, or it has expired. An answer needs some time to arrive. */
    public static final Duration ANSWERED_WITHIN = OneTimeOrder.STARTS_WITHIN.plusSeconds(15);

    public Instant draftedAt() {
        return order.givenAt();
    }

    public String incident() {
        return plan.start().incident();
    }

    /** The command that ends the operation before its call to AWS. Empty for a clean-up, which nothing stops. */
    public Optional<String> stopCommand() {
        return plan.start() instanceof Instruction.Unblock
                ? Optional.empty()
                : Optional.of(CommandLine.of(new Remedy.Hold(Subject.parse(plan.start().subject()))));
    }
}
