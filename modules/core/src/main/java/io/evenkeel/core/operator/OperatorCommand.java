package io.evenkeel.core.operator;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.text.Printable;
import java.time.Duration;
import java.time.Instant;

/**
 * An operator command, such as a switch, a replacement or an approval. Unlike an override ({@link OperatorOverride}),
 * it is applied once.
 *
 * @param id a unique id, by which duplicates are recognized
 * @param givenAt the append time of its record. Until the record is appended, this is the time on the sender's clock
 * @param expiresAt the command is ignored if it arrives after this time
 */
public record OperatorCommand(String id, Instruction instruction, Author by, String reason, Instant givenAt,
        Instant expiresAt) {

    /**
     * A command that starts an operation is ignored if it is not processed within this time. The time is short, so that
     * a process that starts later does not act unexpectedly.
     */
    public static final Duration STARTS_WITHIN = Duration.ofMinutes(1);

    /** The lifetime of acknowledgements, resumptions and notes. */
    private static final Duration TAKEN_WITHIN = Duration.ofMinutes(10);

    public OperatorCommand {
        reason = Printable.reason(reason);
    }

    public static OperatorCommand operation(String id, Instruction.Start start, Author by, String reason, Instant now) {
        return new OperatorCommand(id, start, by, reason, now, now.plus(STARTS_WITHIN));
    }

    public static OperatorCommand acknowledgement(String id, String incident, Author by, String reason, Instant now) {
        return new OperatorCommand(id, new Instruction.Acknowledge(incident), by, reason, now, now.plus(TAKEN_WITHIN));
    }

    public static OperatorCommand resumption(String id, Subject subject, Author by, String reason, Instant now) {
        return new OperatorCommand(id, new Instruction.Resume(subject), by, reason, now, now.plus(TAKEN_WITHIN));
    }

    public static OperatorCommand note(String id, String change, Author by, Instant now) {
        return new OperatorCommand(id, new Instruction.Note(change), by, "", now, now.plus(TAKEN_WITHIN));
    }

    /** Returns a copy whose lifetime starts at the append time, because the sender's clock may be wrong. */
    public OperatorCommand appendedAt(Instant time) {
        return new OperatorCommand(id, instruction, by, reason, time, time.plus(Duration.between(givenAt, expiresAt)));
    }

    public boolean activeAt(Instant now) {
        return now.isBefore(expiresAt);
    }

}
