package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.Mandate;
import org.jspecify.annotations.Nullable;

/** Why an operation has begun. */
public sealed interface OperationCause {

    /** All decisions about the operation belong to this incident. */
    String incident();

    /** A one-line explanation for operators. */
    String reason();

    /** The version of the transition that caused the operation; 0 if no transition did. */
    default long transitionVersion() {
        return 0;
    }

    /**
     * Returns which operator has requested the operation and which gates are waived, or null if no operator has
     * requested it.
     */
    default @Nullable Mandate mandate() {
        return null;
    }

    /** All gates passed for a fault. If the operation fails, the gates decide again. */
    record ByFault(String incident, String reason, String faultKey, long transitionVersion) implements OperationCause {}

    /** An operator has requested the operation. If it fails, it is not retried. */
    record ByOperator(String incident, String reason, Mandate mandate) implements OperationCause {}

    /**
     * The operation follows from an observation: Route 53 was changed outside Evenkeel, or the active cluster has a
     * write block.
     */
    record Observed(String incident, String reason) implements OperationCause {}
}
