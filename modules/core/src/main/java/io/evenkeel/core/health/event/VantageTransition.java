package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import java.time.Instant;

/**
 * A change of the state of a vantage for one cluster. Fields as in {@link NodeTransition}.
 */
public record VantageTransition(ClusterId cluster, Vantage vantage, VantageState from, VantageState to, Instant at,
        long version, long previousVersion, String reason, String policyRevision) {}
