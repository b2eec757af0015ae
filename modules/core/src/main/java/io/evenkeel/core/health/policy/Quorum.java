package io.evenkeel.core.health.policy;

/** The vantage points of which a majority must agree. */
public enum Quorum {
    /** All configured vantage points. One that has no vote counts against every change. */
    CONFIGURED,
    /**
     * Those that have a vote now. That may be a single one, which cannot distinguish a dead cluster from a failure of
     * its own network, so only actions that need an approval may rely on it.
     */
    REPORTING;

    /** Returns the number of votes needed, of which {@code reporting} out of {@code configured} can be cast. */
    public int majority(int configured, int reporting) {
        return HealthPolicy.majority(this == REPORTING && reporting > 0 ? reporting : configured);
    }
}
