package io.evenkeel.core.simulator;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.simulator.world.EventQueue;
import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.World;
import java.time.Duration;

/** The report of the agent on a node's own host, every 30 s. There is none when the host is gone or too slow. */
final class LocalNodeReport extends EventQueue.Event {

    private static final Timing TIMING =
            new Timing(Duration.ofMillis(2), Duration.ZERO, Duration.ofMillis(NodeProbing.INTERVAL));

    private final World world;
    private final Node node;
    private final HealthPartition partition;
    private long counter;

    LocalNodeReport(World world, Node node, HealthPartition partition) {
        this.world = world;
        this.node = node;
        this.partition = partition;
    }

    @Override
    protected void happen() {
        world.timeline().in(NodeProbing.INTERVAL, this);
        if (node.isCutOff() || node.process() == Node.Condition.HOST_GONE
                || ProbeOutcomes.isTooSlow(world.cluster(node.id().cluster()))) {
            return;
        }
        var outcome = node.serves() ? new Outcome.Success() : new Outcome.Failure(FailureReason.CONNECT_REFUSED, "");
        partition.append(new NodeReported(node.id(), node.incarnation(),
                new ProbeSource("host", "host", node.id().name(), node.instance(), ++counter), outcome, TIMING));
    }
}
