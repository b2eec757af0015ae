package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.World;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Tracks whether Evenkeel is able to notice a failure now. A rule can demand a reaction only then. */
final class Visibility {

    /** Milliseconds. */
    private static final long STANDS_STILL = 5_000;

    private final World world;
    private final Map<Integer, Instant> judgedUpTo = new HashMap<>();
    private long lastTick;

    Visibility(World world) {
        this.world = world;
    }

    void on(PipelineEvent event) {
        if (event instanceof PipelineEvent.InputRead(DecisionInput.HealthProgressed(var progress))) {
            judgedUpTo.put(progress.partition(), progress.evaluatedUpTo());
        } else if (event instanceof PipelineEvent.InputRead(DecisionInput.Ticked _)) {
            lastTick = world.now();
        }
    }

    boolean isPipelineImpaired() {
        long now = world.now();
        boolean isBehind = judgedUpTo.values().stream().anyMatch(upTo -> now - upTo.toEpochMilli() > STANDS_STILL);
        return isBehind || now - lastTick > STANDS_STILL || world.clocks().error() > 0;
    }

    boolean lacksMajority(Cluster cluster) {
        return cluster.isCertificateUnknown()
                || 2 * world.network().troubledWithin(world.now(), world.now()) >= cluster.vantages().size();
    }
}
