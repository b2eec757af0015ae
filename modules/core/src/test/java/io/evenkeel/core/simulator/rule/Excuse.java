package io.evenkeel.core.simulator.rule;

import java.util.Locale;

/**
 * The exceptions to the rules 15 to 17. docs/understand/limits.md lists each one by its label.
 */
public enum Excuse {
    /** Kafka, a part of {@code run} or the clock of a broker does not work. */
    PIPELINE,
    /** No majority of the vantage points can judge the cluster or the node. */
    NO_MAJORITY,
    /** The configuration requires an approval. */
    APPROVAL,
    /** Evenkeel has requested the action, and AWS has not carried it out yet. */
    AWS,
    /** The other cluster has not been HEALTHY for {@code standbyHealthyFor}. */
    RECOVERING,
    /** The last failover is too recent. Without checks of the data, traffic never returns by itself. */
    COOL_DOWN,
    /** An operator has changed Route 53 to a dead cluster. */
    MOVED_BY_HAND,
    /** Nothing has observed the source for so long that the amount of missing data is unknown. */
    UNOBSERVED,
    /** Another node of the cluster is not UP, or the cluster has an outage. */
    OTHER_FAILURES,
    /** The replacement could lose data or would not work, or the facts that rule this out cannot be read. */
    UNSAFE,
    /** A limit, a storm or the circuit breaker stops replacements. */
    LIMITS,
    /** The data was lost, or has fallen behind, after the last reading that could have shown it. */
    SINCE_LAST_READING;

    /** Such as {@code no-majority}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
