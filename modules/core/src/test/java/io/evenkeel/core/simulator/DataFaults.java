package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.simulator.world.Chance;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import java.util.List;
import java.util.function.Consumer;

/** Injects faults into the data of the services, and into what copies it. Durations are milliseconds. */
final class DataFaults {
    private static final long MINUTE = 60_000;

    private final World world;
    private final Chance chance;
    private final Consumer<Cluster> kill;

    /** @param kill lets a cluster die, in any way */
    DataFaults(World world, Consumer<Cluster> kill) {
        this.world = world;
        this.kill = kill;
        chance = world.chance();
    }

    void plan() {
        for (var service : world.services()) {
            var data = world.data(service.id());
            world.recurring(0.7, () -> killCopier(service.id(), data));
            world.recurring(0.3, () -> damage(service.id(), data));
            if (data.kind() == ServiceData.Kind.REPLICATED) {
                world.recurring(2, () -> addFlaw(service.id(), data));
            }
        }
    }

    private void killCopier(ServiceId service, ServiceData data) {
        long millis = chance.between(MINUTE / 6, 15 * MINUTE);
        world.timeline().note("FAULT nothing copies " + service + " for " + millis + " ms");
        data.copierDead().begin(world.now());
        world.timeline().in(millis, () -> data.copierDead().end(world.now()));
        maybeKillActive(data);
    }

    private void damage(ServiceId service, ServiceData data) {
        world.timeline().note("FAULT " + data.passive() + " loses half of the documents of " + service);
        data.damagePassive(chance.between(2 * MINUTE, 20 * MINUTE));
        maybeKillActive(data);
    }

    private void addFlaw(ServiceId service, ServiceData data) {
        if (data.flaw() == ServiceData.Flaw.NONE
                && data.copy(data.passive()).caughtUpAt() > world.now() - ServiceData.STEP) {
            data.flaw(chance.oneOf(List.of(ServiceData.Flaw.values())));
            world.timeline().note("FAULT the replication of " + service + " has the flaw " + data.flaw());
            world.timeline().in(chance.between(5 * MINUTE, 40 * MINUTE), () -> data.flaw(ServiceData.Flaw.NONE));
            maybeKillActive(data);
        }
    }

    /** A fault of the data matters when the active cluster dies, which seldom happens soon afterwards by itself. */
    private void maybeKillActive(ServiceData data) {
        if (chance.happens(0.4)) {
            world.timeline().in(chance.between(0, 6 * MINUTE), () -> kill.accept(data.active()));
        }
    }
}
