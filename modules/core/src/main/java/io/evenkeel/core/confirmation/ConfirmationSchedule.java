package io.evenkeel.core.confirmation;

import io.evenkeel.core.probe.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a failure is confirmed. An episode lasts from the first failure until a scheduled probe succeeds. It has
 * at most one round of each cadence, one after the other. Not thread-safe.
 *
 * <pre>
 * scheduled probe fails       start a round, unless one is running, or one of this cadence or a more urgent one has run
 * idle connection dropped     start a prompt round, unless one is running, or one has run and the target still fails
 * probe of a round fails      continue; a refused connection makes a relaxed round prompt
 * probe of a round succeeds   end the round
 * scheduled probe succeeds    end the episode
 * </pre>
 */
public final class ConfirmationSchedule {

    private @Nullable Cadence confirmed;
    private boolean failing;
    private boolean running;

    /** A scheduled probe failed. Returns whether to start a round. */
    public boolean failed(FailureReason reason) {
        failing = true;
        var cadence = Cadence.after(reason);
        if (running || (confirmed != null && confirmed.compareTo(cadence) >= 0)) {
            return false;
        }
        confirmed = cadence;
        running = true;
        return true;
    }

    /** A scheduled probe succeeded. */
    public void succeeded() {
        failing = false;
        confirmed = null;
    }

    /** The idle connection was dropped. Returns whether to start a round. */
    public boolean dropped() {
        if (running || (failing && confirmed == Cadence.PROMPT)) {
            return false;
        }
        running = true;
        return true;
    }

    /** A probe of the round failed, which continues at this cadence. */
    public void confirmed(Cadence cadence) {
        failing = true;
        confirmed = cadence;
    }

    /** Whether the newest result is a failure. */
    public boolean failing() {
        return failing;
    }

    public void roundEnded(boolean healthy) {
        running = false;
        failing = failing && !healthy;
    }
}
