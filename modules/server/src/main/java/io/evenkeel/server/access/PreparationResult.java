package io.evenkeel.server.access;

/** The result of preparing one index, role or user. */
public enum PreparationResult {
    /** The item was only listed, without contacting the cluster. */
    NEEDED,
    EXISTS,
    CREATED,
    EXTENDED,
    /** An operator must do this manually, or the cluster does not need it. */
    SKIPPED,
    FAILED
}
