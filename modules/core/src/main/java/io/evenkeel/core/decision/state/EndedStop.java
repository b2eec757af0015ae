package io.evenkeel.core.decision.state;

import java.time.Instant;

/**
 * A hold, the brake, a node shutdown or a time in Standby that has ended. Failures count from its end, because people
 * work on what they hold.
 *
 * @param subject of the order that ended, or {@link #BRAKE}
 */
public record EndedStop(String subject, Instant at) {

    /** It has stopped only replacements, so its end must not delay a failover. */
    public static final String BRAKE = "*/brake";
}
