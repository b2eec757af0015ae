package io.evenkeel.core.decision.event;

import java.time.Instant;

/**
 * A change of the active cluster of a service.
 *
 * @param isVerified whether a planned switch had blocked the writes of the old cluster, and had found all of them in
 *     the new one
 */
public record TrafficMove(Instant at, boolean isVerified) {}
