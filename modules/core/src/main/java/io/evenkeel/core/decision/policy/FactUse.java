package io.evenkeel.core.decision.policy;

/** What happens when a fact is missing or too old. */
public enum FactUse {
    /** Its gate blocks. */
    REQUIRED,
    /** Its gate is skipped. A fresh fact still counts. */
    OPTIONAL,
    /** All gates on facts are skipped, always. */
    OFF
}
