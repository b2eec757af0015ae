package io.evenkeel.core.decision.policy;

import java.time.Duration;

/**
 * When a service fails over.
 *
 * @param after minimum time since clients can no longer use the cluster
 * @param onQuorumLost also from a cluster that has lost its master quorum but still answers searches
 * @param onOverload also from a cluster that rejects every search with 429. Its standby may be overloaded next
 */
public record FailoverPolicy(Duration after, boolean onQuorumLost, boolean onOverload) {

    /** Three failures at the default interval of 30 s. */
    public static final FailoverPolicy DEFAULT = new FailoverPolicy(Duration.ofSeconds(90), false, false);

    public FailoverPolicy {
        if (after.isNegative()) {
            throw new IllegalArgumentException("decision.failOverAfter must not be negative, was " + after);
        }
    }
}
