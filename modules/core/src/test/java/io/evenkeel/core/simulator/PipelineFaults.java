package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.world.BrokerClocks;
import io.evenkeel.core.simulator.world.Chance;
import io.evenkeel.core.simulator.world.World;

/** Injects random faults into the pipeline, the processes that act, and AWS. Durations are milliseconds. */
final class PipelineFaults {

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    /** Largest difference between a broker's clock and the true time. */
    private static final long BROKER_SKEW = 500;

    private final Simulation simulation;
    private final World world;
    private final Chance chance;
    private boolean awsTroubled;
    private boolean ticksStopped;

    PipelineFaults(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
        this.chance = world.chance();
    }

    void plan() {
        var pipeline = simulation.pipeline();
        world.recurring(0.5, () -> pipeline.crash(chance.below(pipeline.instances())));
        world.recurring(1.0, () -> pipeline.crashBeforeCommit(chance.below(pipeline.tasks().size())));
        world.recurring(0.6,
                () -> pipeline.pause(chance.below(pipeline.instances()), chance.between(SECOND, 2 * MINUTE)));
        world.recurring(0.5, pipeline::rebalance);
        world.recurring(0.2, this::stopTicks);
        world.recurring(0.3, this::stepClocks);
        world.recurring(0.5, this::stallCopies);
        world.recurring(0.2, () -> {
            world.timeline().note("FAULT DECISION receives old inputs again");
            simulation.decision().repeat(50);
        });
        planActions();

    }

    private void planActions() {
        world.recurring(0.5, () -> anyProcess().die());
        world.recurring(3, () -> anyProcess().dieAfter(chance.below(6)));
        world.recurring(1.0, () -> anyProcess().pause(chance.between(SECOND / 5, 3 * MINUTE)));
        world.recurring(0.3, () -> anyProcess().stopOverrides(chance.between(SECOND, MINUTE)));
        world.recurring(0.3, simulation.actions()::replay);
        world.recurring(0.2, simulation.actions()::rebalance);
        world.recurring(0.7, this::troubleAws);
    }

    private ActionProcess anyProcess() {
        return chance.oneOf(simulation.actions().processes());
    }

    /** No ticks arrive, but all other records do. */
    private void stopTicks() {
        if (ticksStopped) {
            return;
        }
        ticksStopped = true;
        long millis = chance.between(3 * SECOND, 5 * MINUTE);
        world.timeline().note("FAULT no ticks for " + millis + " ms");
        simulation.stopTicks(true);
        world.timeline().in(millis, () -> {
            ticksStopped = false;
            simulation.stopTicks(false);
        });
    }

    /** Transitions of one HEALTH partition reach DECISION late, while its ticks are on time. */
    private void stallCopies() {
        String source = HealthPartition.source(chance.below(simulation.partitions().size()));
        long millis = chance.between(SECOND, 3 * MINUTE);
        world.timeline().note("FAULT copies of " + source + " wait for " + millis + " ms");
        simulation.decision().stall(source, millis);
    }

    /** Another broker leads a partition, with a different clock. */
    private void stepClocks() {
        chance.oneOf(simulation.partitions()).clockSkew(chance.between(-BROKER_SKEW, BROKER_SKEW));
        simulation.decision().clockSkew(chance.between(-BROKER_SKEW, BROKER_SKEW));
    }

    /** A jump matters most while a wait runs, which a jump at a random time seldom hits. */
    void jumpClocksSoon() {
        if (chance.happens(0.5)) {
            world.timeline().in(chance.between(0, 30 * SECOND), this::jumpClocks);
        }
    }

    void planClockJumps() {
        world.recurring(1, this::jumpClocks);
    }

    /** The clocks of all brokers, or of some, jump ahead or back. The correction is a jump in the other direction. */
    private void jumpClocks() {
        if (world.clocks().areWrong()) {
            return;
        }
        long millis = (chance.happens(0.5) ? 1 : -1)
                * chance.between(SECOND, chance.happens(0.3) ? 20 * SECOND : BrokerClocks.LONGEST_JUMP);
        boolean all = chance.happens(0.5);
        var health = simulation.partitions().stream().filter(_ -> all || chance.happens(0.5)).toList();
        long inputs = all || chance.happens(0.5) ? millis : 0;
        world.timeline()
                .note("FAULT the clocks of " + health.size() + " partitions of HEALTH jump by " + millis
                        + " ms, that of DECISION by " + inputs + " ms");
        world.clocks().jump(inputs);
        health.forEach(partition -> partition.clockJump(millis));
        world.timeline().in(chance.between(5 * SECOND, 10 * MINUTE), () -> {
            world.timeline().note("the clocks are corrected");
            world.clocks().correct();
            health.forEach(partition -> partition.clockJump(0));
        });
    }

    private void troubleAws() {
        if (awsTroubled) {
            return;
        }
        awsTroubled = true;
        double share = 0.2 + 0.8 * chance.below(100) / 100;
        long millis = chance.between(10 * SECOND, 10 * MINUTE);
        world.timeline().note("FAULT AWS fails " + share + " of its calls for " + millis + " ms");
        simulation.cloud().failing(share);
        world.timeline().in(millis, () -> {
            awsTroubled = false;
            simulation.cloud().failing(0.02);
        });
    }
}
