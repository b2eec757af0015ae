package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.VantageState;
import java.time.Instant;

/** A vantage that has no vote on a cluster now. */
public record KnownVantage(ClusterId cluster, Vantage vantage, VantageState state, String reason, Instant since) {}
