package io.evenkeel.core.health.event;

import io.evenkeel.core.probe.Proof;

/**
 * The vote of one vantage point on the health of one node or cluster.
 *
 * @param streak the number of consecutive probe results with the same outcome
 */
public record Vote(String vantage, String zone, State state, int streak) {

    public enum State {
        UP,
        /** Healthy, but not yet {@code successThreshold} times in a row. */
        RECOVERING,
        /** Failing, but below the threshold. */
        FAILING,
        /** Failing, and the threshold is reached. */
        DOWN,
        /** DOWN, and re-probes right after the first failure were refused. */
        CONFIRMED_DOWN,
        /**
         * The vantage point's failed probes do not count: its agent distrusts them, runs late, or has never had a
         * response from the cluster.
         */
        UNRELIABLE,
        /**
         * The failure may be local to the vantage point, such as an outdated CA file. See {@link Proof#isInconclusive}.
         */
        CANNOT_JUDGE,
        SILENT
    }

    /** Returns false if the vantage point is silent, is unreliable, or cannot evaluate the node or cluster. */
    public boolean isCounted() {
        return !Ballot.MUTE.contains(state);
    }
}
