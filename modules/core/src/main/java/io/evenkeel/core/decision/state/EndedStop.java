package io.evenkeel.core.decision.state;

import java.time.Instant;

/**
 * A hold, a maintenance or a brake that has ended. Failures count from its end, because people work on what they hold.
 *
 * @param subject of the order that ended
 */
public record EndedStop(String subject, Instant at) {}
