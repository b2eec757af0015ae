package io.evenkeel.core.action;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An action that the DECISION application requests. Each request must take effect exactly once, or have a recorded
 * reason why it did not.
 *
 * @param id derived from the incident and the attempt, so that a repeated decision has the same id
 * @param incident the incident that the request belongs to
 * @param command what to do
 * @param issuedAt the append time of the record that led to the decision
 * @param expiresAt the time after which the evidence is too old. Compare it with broker time (ticks), not with a wall
 *     clock
 * @param transitionVersion the version of the transition that caused the request
 * @param policyRevision the revision of the policy that the decision used
 * @param reason one line for operators
 * @param mandate null if Evenkeel acts automatically
 */
public record ActionRequest(String id, String incident, Command command, Instant issuedAt, Instant expiresAt,
        long transitionVersion, String policyRevision, String reason, @Nullable Mandate mandate) {

    /** The upper limit of {@code actions.lease}. */
    public static final Duration LONGEST_LEASE = Duration.ofMinutes(10);

    /** Creates a request for an automatic action. */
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
