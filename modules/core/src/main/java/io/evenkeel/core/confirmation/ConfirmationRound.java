package io.evenkeel.core.confirmation;

import io.evenkeel.core.probe.FailureReason;

/**
 * Schedules one round: the short series of re-probes that follows one failure or one dropped connection.
 *
 * <p>
 * A relaxed round becomes prompt if a connection is refused. After a dropped connection, the first probe determines
 * whether there is a failure, and which cadence applies. All times are {@link System#nanoTime} values. This class is
 * not thread-safe.
 */
public final class ConfirmationRound {

    private final boolean afterDrop;
    private Cadence cadence;
    private long from;
    private int made;
    private boolean anyFailure;

    private ConfirmationRound(Cadence cadence, boolean afterDrop, long from) {
        this.cadence = cadence;
        this.afterDrop = afterDrop;
        this.from = from;
    }

    public static ConfirmationRound afterFailure(FailureReason reason, long now) {
        return new ConfirmationRound(Cadence.after(reason), false, now);
    }

    public static ConfirmationRound afterDrop(long now) {
        return new ConfirmationRound(Cadence.PROMPT, true, now);
    }

    public Cadence cadence() {
        return cadence;
    }

    public boolean isStarted() {
        return made > 0 || anyFailure;
    }

    public boolean isFinished() {
        return made >= Cadence.PROBES;
    }

    public long nextAt() {
        return from + cadence.start(made).toNanos();
    }

    /** Returns whether a dropped connection started this round and no probe has failed yet. */
    public boolean hasNoFailure() {
        return afterDrop && !anyFailure;
    }

    public void failed(FailureReason reason, long beganAt, long endedAt) {
        var seen = Cadence.after(reason);
        if (hasNoFailure() && seen == Cadence.RELAXED) {
            cadence = seen;
            from = endedAt;
        } else if (seen.compareTo(cadence) > 0) {
            cadence = seen;
            from = beganAt;
            made = 1;
        } else {
            made++;
        }
        anyFailure = true;
    }
}
