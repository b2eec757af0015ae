package io.evenkeel.core.order;

import io.evenkeel.core.health.IncidentId;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An order that is applied once: an operator approves an action, acknowledges an incident, resumes replacements, or
 * starts an operation.
 *
 * @param id unique
 * @param incident empty for RESUME. An order that starts an operation opens this incident
 * @param subject of APPROVE and of operations the node or the service that may be acted on, of RESUME a cluster or
 *     {@code zone:NAME}; otherwise empty
 * @param by name of the person; not blank
 * @param givenAt append time of its record; before that, the sender's clock
 * @param expiresAt ignored if it arrives later
 * @param version of APPROVE, the version of the transition that the person saw; 0 for any
 * @param options of an order that starts an operation; otherwise null
 */
public record OneTimeOrder(String id, Kind kind, String incident, String subject, String by, String reason,
        Instant givenAt, Instant expiresAt, long version, @Nullable OperationOptions options) {

    public enum Kind {
        /** Allows one action on one subject, once. */
        APPROVE,
        /** Stops reminders. It starts no action and resolves nothing. */
        ACKNOWLEDGE,
        /** Lets replacements continue in spite of a storm, an impaired zone or a recent replacement. */
        RESUME,
        /** Moves the traffic of a service. */
        SWITCH,
        /** Removes the write block that a switch has left on the cluster without traffic. */
        UNBLOCK,
        /** Replaces the instance of a node. */
        REPLACE
    }

    /** An order that starts an operation expires soon, so that a process that starts later surprises no one. */
    public static final Duration STARTS_WITHIN = Duration.ofMinutes(1);

    /** Time until an order that has not arrived expires. */
    private static final Duration TAKEN_WITHIN = Duration.ofMinutes(10);

    public OneTimeOrder {
        if (by.isBlank()) {
            throw new IllegalArgumentException("order " + id + " must name the person who gave it");
        }
    }

    /** An order that starts no operation. */
    public OneTimeOrder(String id, Kind kind, String incident, String subject, String by, String reason,
            Instant givenAt, Instant expiresAt, long version) {
        this(id, kind, incident, subject, by, reason, givenAt, expiresAt, version, null);
    }

    /** @param kind SWITCH, UNBLOCK or REPLACE */
    public static OneTimeOrder operation(String id, Kind kind, String subject, OperationOptions options, String by,
            String reason, Instant now) {
        return new OneTimeOrder(id, kind, new IncidentId(subject, now).toString(), subject, by, reason, now,
                now.plus(STARTS_WITHIN), 0, options);
    }

    public static OneTimeOrder acknowledgement(String id, String incident, String by, String reason, Instant now) {
        return new OneTimeOrder(id, Kind.ACKNOWLEDGE, incident, "", by, reason, now, now.plus(TAKEN_WITHIN), 0);
    }

    /** @param subject a cluster or {@code zone:NAME} */
    public static OneTimeOrder resumption(String id, String subject, String by, String reason, Instant now) {
        return new OneTimeOrder(id, Kind.RESUME, "", subject, by, reason, now, now.plus(TAKEN_WITHIN), 0);
    }

    /** The same order, which lasts as long from the time at which Kafka has it. The sender's clock may be wrong. */
    public OneTimeOrder appendedAt(Instant time) {
        return new OneTimeOrder(id, kind, incident, subject, by, reason, time,
                time.plus(Duration.between(givenAt, expiresAt)), version, options);
    }

    public boolean activeAt(Instant now) {
        return now.isBefore(expiresAt);
    }

    /** The newest order of a kind counts for an incident and a subject. */
    public String key() {
        return key(kind, incident, subject);
    }

    public static String key(Kind kind, String incident, String subject) {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + incident + "/" + subject;
    }
}
