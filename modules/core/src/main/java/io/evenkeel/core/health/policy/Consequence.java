package io.evenkeel.core.health.policy;

/** The strongest action that failures may lead to, in ascending order. */
public enum Consequence {
    /** None; the failure is only visible. */
    NOTHING,
    /** An alert. */
    ALERT,
    /** The node may be replaced, if every gate passes. */
    REPLACE
}
