package io.evenkeel.core.probe;

/** Why a cluster responds with 401, from least to most severe. */
public enum AuthProblem {
    NONE,
    /** The key or password of the agents is wrong, or has expired. */
    REFUSED,
    /** The cluster cannot verify any API key, because its security index is unavailable. Clients fail too. */
    UNAVAILABLE
}
