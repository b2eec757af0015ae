package io.evenkeel.core.health;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;

/** A transition. */
public sealed interface HealthOutput {

    record NodeChanged(NodeTransition transition) implements HealthOutput {}

    record ClusterChanged(ClusterTransition transition) implements HealthOutput {}

    record VantageChanged(VantageTransition transition) implements HealthOutput {}
}
