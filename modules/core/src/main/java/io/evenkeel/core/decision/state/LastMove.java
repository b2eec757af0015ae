package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * The last traffic move of a service with replicated indices. It decides whether the old cluster may be rewound
 * automatically.
 *
 * @param active the cluster that got the traffic
 * @param confirmationReason why that cluster may have lacked data at the time; null if it was complete
 */
public record LastMove(ClusterId active, @Nullable String confirmationReason) {}
