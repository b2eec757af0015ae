package io.evenkeel.core.action;

import java.time.Duration;
import java.time.Instant;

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
 */
public record ActionRequest(String id, String incident, Command command, Instant issuedAt, Instant expiresAt,
        long transitionVersion, String policyRevision, String reason) {

    /** The upper limit of {@code actions.lease}. */
    public static final Duration LONGEST_LEASE = Duration.ofMinutes(10);

    public String serialKey() {
        return command.serialKey();
    }
}
