package io.evenkeel.core.decision.operation;

/** Why an operation has begun. */
public sealed interface OperationCause {

    /** All decisions about the operation belong to this incident. */
    String incident();

    /** Version of the transition that caused it; 0 if none did. */
    default long transitionVersion() {
        return 0;
    }

    /** All gates passed for a fault. If the operation fails, they decide again. */
    record ByFault(String incident, String faultKey, long transitionVersion) implements OperationCause {}

    /** Somebody has changed Route 53 without Evenkeel, which only follows the change. */
    record External(String incident) implements OperationCause {}
}
