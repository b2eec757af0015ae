package io.evenkeel.admin.past;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Instant;
import java.util.Optional;

/**
 * An operator's approval of a failover or a replacement.
 *
 * @param subject the service or the node
 * @param text one line that says who approved what, and why
 */
public record Approval(String incident, String subject, String by, Instant at, String text) {

    /** Returns empty if the operator command is not an approval. */
    public static Optional<Approval> of(OperatorCommand command) {
        if (!(command.instruction() instanceof Instruction.Approve(var incident, var subject, _))) {
            return Optional.empty();
        }
        String action = Subject.parse(subject) instanceof Subject.Node ? "replacement" : "failover";
        return Optional.of(new Approval(incident, subject, command.by().toString(), command.givenAt(),
                command.by() + " approved the " + action + " of " + subject + ": " + command.reason()));
    }
}
