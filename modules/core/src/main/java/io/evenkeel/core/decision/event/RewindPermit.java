package io.evenkeel.core.decision.event;

import org.jspecify.annotations.Nullable;

/**
 * What the writers may do to the inactive cluster.
 *
 * @param mode whether they may bring it up to date. It counts until that cluster has caught up once
 * @param reason for operators; null if the mode is automatic
 * @param expiryBlocker why they must not delete an old copy that has expired; null if they may
 * @param closeBlocker why they must not close a copy; null if they may
 */
public record RewindPermit(Mode mode, @Nullable String reason, @Nullable String expiryBlocker,
        @Nullable String closeBlocker) {

    public static final RewindPermit AUTOMATIC = new RewindPermit(Mode.AUTOMATIC, null);

    /** A permit whose mode alone decides what is blocked. */
    public RewindPermit(Mode mode, @Nullable String reason) {
        this(mode, reason, mode == Mode.STOPPED ? reason : null, mode == Mode.STOPPED ? reason : null);
    }

    public enum Mode {
        /** They may undo a limited number of writes by themselves. */
        AUTOMATIC,
        /** They may copy, but only a person may start a rewind. */
        MANUAL,
        /** Nothing may change the indices of that cluster. */
        STOPPED
    }
}
