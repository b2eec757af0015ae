package io.evenkeel.core.health.event;

/** Whether a cluster can be used. Does not follow the cluster status (red, yellow, green). */
public enum ClusterState {
    /** The canary works, a master is seen, green or yellow. */
    HEALTHY,
    /**
     * Usable, but red, or some searches fail or are slow, or it refuses the canary, or it has not been healthy for long
     * enough since it failed.
     */
    DEGRADED,
    /** For a majority of vantages no node answers, or the canary fails on every node tried. Clients cannot use it. */
    FAILED,
    /** Test searches time out or are rejected, because it has too many searches. Its standby would be next. */
    OVERLOADED,
    /** The canary works, but there is no master: searches work, writes fail. */
    QUORUM_LOST,
    /** Too few vantages report, or can judge it. */
    UNKNOWN,
    /** No agent watches it any more, because a person has retired it. */
    RETIRED;

    /** Whether its searches fail as a whole. */
    public boolean failsSearches() {
        return this == FAILED || this == OVERLOADED;
    }

    public boolean acceptsNoWrites() {
        return this == FAILED || this == QUORUM_LOST;
    }
}
