package io.evenkeel.core.decision.event;

import org.jspecify.annotations.Nullable;

/**
 * Whether the writers may bring the inactive cluster up to date. It counts until that cluster has caught up once.
 *
 * @param reason for people; null if it is automatic
 */
public record RewindPermit(Mode mode, @Nullable String reason) {

    public static final RewindPermit AUTOMATIC = new RewindPermit(Mode.AUTOMATIC, null);

    public enum Mode {
        /** They may undo a limited number of writes by themselves. */
        AUTOMATIC,
        /** They may copy, but only a person may start a rewind. */
        MANUAL,
        /** Nothing may change the indices of that cluster. */
        STOPPED
    }
}
