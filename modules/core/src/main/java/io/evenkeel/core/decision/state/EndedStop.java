package io.evenkeel.core.decision.state;

import java.time.Instant;

/**
 * The end of a hold, a tripped circuit breaker, a node shutdown, or an EC2 instance's time in Standby. The delay before
 * an action restarts at this time, because an operator's work may have caused the earlier failures.
 *
 * @param subject the subject of the stop that ended, or {@link #CIRCUIT_BREAKER}
 */
public record EndedStop(String subject, Instant at) {

    /** The subject of the circuit breaker. It stops only replacements, so its end must not delay a failover. */
    public static final String CIRCUIT_BREAKER = "*/circuit-breaker";
}
