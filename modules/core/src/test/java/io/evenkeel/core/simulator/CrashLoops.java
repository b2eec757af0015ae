package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.Node.Condition;
import io.evenkeel.core.simulator.world.World;

/** Lets single nodes crash again and again. Durations are milliseconds. */
final class CrashLoops {

    private static final long SECOND = 1_000;

    private final Simulation simulation;
    private final World world;

    /** How long the process runs, how long it is dead, and how often that happens. */
    record Rhythm(long up, long dead, long crashes) {}

    CrashLoops(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world();
    }

    void plan() {
        var chance = world.chance();
        world.recurring(0.3 * world.clusters().size(), () -> {
            var node = chance.oneOf(chance.oneOf(world.clusters()).nodes());
            var rhythm = new Rhythm(chance.between(2 * SECOND, 60 * SECOND), chance.between(2 * SECOND, 70 * SECOND),
                    chance.between(6, 15));
            if (node.group() != null && !node.isMaster() && node.serves() && chance.happens(0.3)) {
                startOnNewInstance(node, rhythm);
            } else {
                start(node, rhythm);
            }
        });
    }

    /** Replaces the instance as planned. The process on the new instance crashes from its first start. */
    void startOnNewInstance(Node node, Rhythm rhythm) {
        simulation.cloud().retire(node);
        awaitSuccessor(node, node.instance(), rhythm);
    }

    private void awaitSuccessor(Node node, String old, Rhythm rhythm) {
        if (!node.instance().equals(old) && node.process() == Condition.RUNNING) {
            start(node, rhythm);
        } else {
            world.timeline().in(SECOND, () -> awaitSuccessor(node, old, rhythm));
        }
    }

    /** The loop ends early if another fault stops the process, or if the instance is replaced. */
    void start(Node node, Rhythm rhythm) {
        if (rhythm.crashes() > 0) {
            step(node, rhythm.up(), Condition.RUNNING, Condition.KILLED, () -> {
                simulation.connectionsDrop(node);
                step(node, rhythm.dead(), Condition.KILLED, Condition.RUNNING,
                        () -> start(node, new Rhythm(rhythm.up(), rhythm.dead(), rhythm.crashes() - 1)));
            });
        }
    }

    private void step(Node node, long delay, Condition from, Condition to, Runnable then) {
        String instance = node.instance();
        world.timeline().in(delay, () -> {
            if (node.instance().equals(instance) && node.process() == from) {
                world.timeline().note("FAULT " + node + " is " + to + " in a crash loop");
                world.change(node, it -> it.process(to, world.now()));
                then.run();
            }
        });
    }
}
