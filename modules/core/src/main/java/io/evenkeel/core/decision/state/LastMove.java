package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * The cluster to which a service with replicated indices has moved last.
 *
 * @param doubt why it may have lacked data then; null if it was complete
 */
public record LastMove(ClusterId active, @Nullable String doubt) {}
