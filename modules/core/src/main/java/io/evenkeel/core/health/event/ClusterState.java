package io.evenkeel.core.health.event;

/** Whether clients can use a cluster. This is not the same as Elasticsearch's cluster status (red, yellow, green). */
public enum ClusterState {
    /** The test search works, a master is elected, and the status is green or yellow. */
    HEALTHY,
    /**
     * The cluster is usable, but its status is red, some searches fail or are slow, it rejects the test search, or it
     * has not been healthy for long enough since an outage.
     */
    DEGRADED,
    /**
     * Clients cannot use the cluster: for a majority of the vantage points, no node responds or the test search fails
     * on every node tried.
     */
    FAILED,
    /** Test searches time out or are rejected because of load. The same load would overwhelm the standby next. */
    OVERLOADED,
    /** The test search works, but no master is elected. Elasticsearch then rejects writes, but OpenSearch may not. */
    QUORUM_LOST,
    /** Too few vantage points report on the cluster or can evaluate it. */
    UNKNOWN,
    /** No agent probes the cluster any more, because an operator has retired it. */
    RETIRED;

    /** Returns whether searches fail across the whole cluster. */
    public boolean failsSearches() {
        return this == FAILED || this == OVERLOADED;
    }

    /** Returns whether the cluster is dead or has no master. That does not prove that it accepts no writes. */
    public boolean isLost() {
        return this == FAILED || this == QUORUM_LOST;
    }
}
