package io.evenkeel.core.health.event;

import io.evenkeel.core.probe.Proof;

/**
 * The vote of one vantage on one target.
 *
 * @param streak results in a row with the same outcome
 */
public record Vote(String vantage, String zone, State state, int streak) {

    public enum State {
        UP,
        /** Healthy, but not yet {@code recoveryThreshold} times in a row. */
        RECOVERING,
        /** Failing, but below the threshold. */
        FAILING,
        /** Failing, and the threshold is reached. */
        DOWN,
        /** DOWN, and re-probes right after the first failure were refused. */
        CONFIRMED_DOWN,
        /** Its failures do not count: it doubts itself, runs late, or has never had an answer from the cluster. */
        UNRELIABLE,
        /** What it sees may be its own problem, such as an outdated CA file. See {@link Proof#isInconclusive}. */
        CANNOT_JUDGE,
        SILENT
    }

    /** Neither silent nor doubted. */
    public boolean isCounted() {
        return !Ballot.MUTE.contains(state);
    }
}
