package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.Mandate;
import org.jspecify.annotations.Nullable;

/** Why an operation has begun. */
public sealed interface OperationCause {

    /** All decisions about the operation belong to this incident. */
    String incident();

    /** One line for people. */
    String reason();

    /** Version of the transition that caused it; 0 if none did. */
    default long transitionVersion() {
        return 0;
    }

    /** Null unless a person has ordered it. */
    default @Nullable Mandate mandate() {
        return null;
    }

    /** All gates passed for a fault. If the operation fails, they decide again. */
    record ByFault(String incident, String reason, String faultKey, long transitionVersion) implements OperationCause {}

    /** A person has ordered it. If the operation fails, it is not tried again. */
    record ByOrder(String incident, String reason, Mandate mandate) implements OperationCause {}

    /** It follows from what Evenkeel sees: somebody has changed Route 53, or the active cluster has a write block. */
    record Observed(String incident, String reason) implements OperationCause {}
}
