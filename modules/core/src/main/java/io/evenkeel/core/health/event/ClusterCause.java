package io.evenkeel.core.health.event;

/** Why a cluster is in its state, in the cases where the reason affects what operators and Evenkeel may do. */
public enum ClusterCause {
    /** No specific cause applies. */
    NONE,
    /**
     * UNKNOWN: a majority of the vantage points cannot evaluate the cluster, perhaps for a local reason such as an
     * outdated CA file.
     */
    OBSERVERS,
    /**
     * UNKNOWN: a majority of the vantage points has never had a response from the cluster, for example because of a
     * firewall.
     */
    NEVER_ANSWERED,
    /** DEGRADED: the cluster itself rejects the test search, for example because the canary index is closed. */
    CANARY_REFUSED,
    /**
     * DEGRADED: searches work, but the cluster does not report its status, for example because its license has expired.
     */
    STATUS_REFUSED,
    /** DEGRADED: the cluster rejects the agents' credentials, for example because their API key has expired. */
    CREDENTIALS_REJECTED,
    /** DEGRADED: the cluster cannot verify any API key, so clients that use one fail too. */
    AUTHENTICATION_FAILS,
    /** DEGRADED only because test searches fail or are slow; see {@link SearchQuality}. */
    SEARCHES,
    /**
     * FAILED or UNKNOWN: a cluster with an unknown UUID responds at the configured addresses, and no operator has
     * accepted it.
     */
    REPLACED,
    /** DEGRADED: the test search works and a master is elected, but some index lacks a primary shard. */
    RED,
    /** OVERLOADED: searches time out, and it is not known yet whether the cluster is slow or dead. */
    UNANSWERED
}
