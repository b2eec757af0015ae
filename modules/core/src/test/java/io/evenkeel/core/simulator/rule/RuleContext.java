package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.simulator.world.World;

/**
 * What the rules compare events with.
 *
 * @param world the true state
 * @param policy the policy of the whole simulation
 */
public record RuleContext(World world, PolicySet policy) {

    long now() {
        return world.now();
    }
}
