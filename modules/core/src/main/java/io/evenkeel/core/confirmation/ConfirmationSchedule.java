package io.evenkeel.core.confirmation;

import io.evenkeel.core.probe.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to start a round of confirmation probes for one node or cluster. A round is a short series of extra
 * probes that checks a suspected failure, and its {@link Cadence} is how quickly they follow each other. An episode
 * lasts from the first failure until a scheduled probe succeeds. It has at most one round of each cadence, and rounds
 * do not overlap. This class is not thread-safe.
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

    /** Records that a scheduled probe has failed, and returns whether to start a round of confirmation probes. */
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

    /** Records that a scheduled probe has succeeded, so that the next failure is confirmed again. */
    public void succeeded() {
        failing = false;
        confirmed = null;
    }

    /**
     * Records that the idle connection to the probed node or cluster was dropped, and returns whether to start a round
     * of confirmation probes.
     */
    public boolean dropped() {
        if (running || (failing && confirmed == Cadence.PROMPT)) {
            return false;
        }
        running = true;
        return true;
    }

    /**
     * Records that a confirmation probe (an extra probe after a suspected failure) has failed. The cadence is how
     * quickly these probes follow each other. Until a scheduled probe succeeds, only a failure that needs a faster
     * cadence starts another series of them.
     */
    public void confirmed(Cadence cadence) {
        failing = true;
        confirmed = cadence;
    }

    /** Returns whether the most recent probe of the node or cluster has failed. */
    public boolean failing() {
        return failing;
    }

    public void roundEnded(boolean healthy) {
        running = false;
        failing = failing && !healthy;
    }
}
