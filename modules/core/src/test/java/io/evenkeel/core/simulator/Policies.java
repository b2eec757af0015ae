package io.evenkeel.core.simulator;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.simulator.WorldMode.Arming;
import io.evenkeel.core.simulator.world.World;
import java.util.Set;
import java.util.TreeMap;

/** The numbers that a simulation goes by: the defaults of the configuration, but for what its mode says. */
final class Policies {

    private static final String REVISION = "simulated";

    /** Every other service has it. */
    static final DirectIndices DIRECT = DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG));

    private Policies() {}

    static PolicySet of(World world, WorldMode mode) {
        var services = world.services()
                .stream()
                .map(service -> new DecisionPolicy.Service(service.id(), service.primary().id(), service.standby().id(),
                        world.services().indexOf(service) % 2 == 0 ? DIRECT : null))
                .toList();
        var usual = SafetyPolicy.defaults();
        var safety = usual.with(mode.facts()).withApproval(mode.approval() ? Set.of(Action.values()) : Set.of());
        var decision = DecisionPolicy.defaults(REVISION, services)
                .withArmed(mode.arming() == Arming.BY_CONFIGURATION)
                .with(safety);
        return new PolicySet(HealthPolicy.defaults(REVISION), new TreeMap<>(), decision);
    }
}
