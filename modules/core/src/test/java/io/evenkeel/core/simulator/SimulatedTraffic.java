package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.simulator.rule.PipelineEvent;
import io.evenkeel.core.simulator.world.World;
import java.time.Duration;
import java.util.List;

/**
 * The traffic checks of {@code run}, and operators who change Route 53 by hand. They usually move traffic back to a
 * primary that works, and sometimes move it by mistake.
 */
final class SimulatedTraffic {

    private static final long CHECK_EVERY = 30_000;
    private static final double MISTAKES = 0.05;

    private final Simulation simulation;
    private final World world;

    SimulatedTraffic(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
    }

    void plan() {
        for (var service : world.services()) {
            check(service, service.primary().id());
            new DataReadings(simulation, world, service).start();
            world.recurring(1, () -> moveByHand(service));
        }
    }

    /** @param name where resolvers still lead: to the record of the check before */
    private void check(World.Service service, ClusterId name) {
        var record = simulation.cloud().active(service.id());
        long age = world.chance().between(100, 5_000);
        var check = new TrafficCheck(service.id(), Duration.ofMillis(age), record.value(), name.value(),
                !world.cluster(name).unusable().isNow(), List.of(), List.of());
        world.timeline().in(age, () -> {
            if (simulation.pipeline().ticks()) {
                simulation.decision().append(new DecisionInput.TrafficChecked(check));
            }
        });

        world.timeline().in(CHECK_EVERY, () -> check(service, record));
    }

    private void moveByHand(World.Service service) {
        boolean onStandby = simulation.cloud().active(service.id()).equals(service.standby().id());
        var to = onStandby ? service.primary() : service.standby();
        if ((onStandby && !to.unusable().isNow()) || world.chance().happens(MISTAKES)) {
            world.timeline().note("an operator moves " + service.id() + " to " + to.id() + " by hand");
            simulation.cloud().switchTo(service.id(), to.id());
            simulation.actions().report(new PipelineEvent.MovedByHand(service.id(), to.id()));
        }
    }
}
