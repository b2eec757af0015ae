package io.evenkeel.core.order;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.text.Printable;
import java.time.Duration;
import java.time.Instant;

/**
 * An order that is applied once.
 *
 * @param id unique
 * @param givenAt append time of its record; before that, the sender's clock
 * @param expiresAt ignored if it arrives later
 */
public record OneTimeOrder(String id, Instruction instruction, Author by, String reason, Instant givenAt,
        Instant expiresAt) {

    /** An order that starts an operation expires soon, so that a process that starts later surprises no one. */
    public static final Duration STARTS_WITHIN = Duration.ofMinutes(1);

    /** Time until an order that has not arrived expires. */
    private static final Duration TAKEN_WITHIN = Duration.ofMinutes(10);

    public OneTimeOrder {
        reason = Printable.reason(reason);
    }

    public static OneTimeOrder operation(String id, Instruction.Start start, Author by, String reason, Instant now) {
        return new OneTimeOrder(id, start, by, reason, now, now.plus(STARTS_WITHIN));
    }

    public static OneTimeOrder acknowledgement(String id, String incident, Author by, String reason, Instant now) {
        return new OneTimeOrder(id, new Instruction.Acknowledge(incident), by, reason, now, now.plus(TAKEN_WITHIN));
    }

    public static OneTimeOrder resumption(String id, Subject subject, Author by, String reason, Instant now) {
        return new OneTimeOrder(id, new Instruction.Resume(subject), by, reason, now, now.plus(TAKEN_WITHIN));
    }

    public static OneTimeOrder note(String id, String change, Author by, Instant now) {
        return new OneTimeOrder(id, new Instruction.Note(change), by, "", now, now.plus(TAKEN_WITHIN));
    }

    /** The same order, which lasts as long from the time at which Kafka has it. The sender's clock may be wrong. */
    public OneTimeOrder appendedAt(Instant time) {
        return new OneTimeOrder(id, instruction, by, reason, time, time.plus(Duration.between(givenAt, expiresAt)));
    }

    public boolean activeAt(Instant now) {
        return now.isBefore(expiresAt);
    }

}
