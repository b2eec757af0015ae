package io.evenkeel.core.confirmation;

import io.evenkeel.core.probe.FailureReason;

/**
 * The probes that follow one failure, or one dropped connection, and when the next is due. A relaxed round in which a
 * connection is refused becomes a prompt one. After a dropped connection the first probe decides whether there is a
 * failure, and the cadence. Times are of {@link System#nanoTime}. Not thread-safe.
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

    /** Whether only a dropped connection has started it, and no probe has failed yet. */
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
