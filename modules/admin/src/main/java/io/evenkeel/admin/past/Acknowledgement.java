package io.evenkeel.admin.past;

import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Instant;
import java.util.Optional;

/** An operator's acknowledgement of an incident. */
public record Acknowledgement(String incident, String by, Instant at, String reason) {

    /** Returns empty if the operator command is not an acknowledgement. */
    public static Optional<Acknowledgement> of(OperatorCommand command) {
        if (!(command.instruction() instanceof Instruction.Acknowledge(var incident))) {
            return Optional.empty();
        }
        return Optional.of(new Acknowledgement(incident, command.by().toString(), command.givenAt(), command.reason()));
    }
}
