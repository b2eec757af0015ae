package io.evenkeel.core.probe;

/** Why a cluster answers 401. In ascending order of harm. */
public enum LoginProblem {
    NONE,
    /** The key or password of the agents is wrong, or has expired. */
    REFUSED,
    /** The cluster cannot check any API key, because its security index is not available. Clients fail too. */
    UNAVAILABLE
}
