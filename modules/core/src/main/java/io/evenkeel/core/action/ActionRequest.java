package io.evenkeel.core.action;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An action that DECISION requests. It must have exactly one effect, or a recorded reason why not.
 *
 * @param id derived from the incident and the attempt, so that a repeated decision has the same id
 * @param incident the incident it belongs to
 * @param command what to do
 * @param issuedAt append time of the record that led to the decision
 * @param expiresAt after this the evidence is too old; compare it with broker time (ticks), not with a wall clock
 * @param transitionVersion version of the transition that caused it
 * @param policyRevision policy of the decision
 * @param reason one line for people
 * @param mandate null if Evenkeel acts by itself
 */
public record ActionRequest(String id, String incident, Command command, Instant issuedAt, Instant expiresAt,
        long transitionVersion, String policyRevision, String reason, @Nullable Mandate mandate) {

    /** The upper limit of {@code actions.lease}. */
    public static final Duration LONGEST_LEASE = Duration.ofMinutes(10);

    /** Of an action that Evenkeel takes by itself. */
    public ActionRequest(String id, String incident, Command command, Instant issuedAt, Instant expiresAt,
            long transitionVersion, String policyRevision, String reason) {
        this(id, incident, command, issuedAt, expiresAt, transitionVersion, policyRevision, reason, null);
    }

    public boolean waives(GateName gate) {
        return mandate != null && mandate.waived().contains(gate);
    }

    public String serialKey() {
        return command.serialKey();
    }
}
