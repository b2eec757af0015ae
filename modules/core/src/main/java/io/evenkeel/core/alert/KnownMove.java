package io.evenkeel.core.alert;

import java.time.Instant;

/**
 * The last time that a service got another active cluster.
 *
 * @param proved whether that cluster has served a search through the name of the service since
 */
public record KnownMove(Instant at, boolean proved) {}
