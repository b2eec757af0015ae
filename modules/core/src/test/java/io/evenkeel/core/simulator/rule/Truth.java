package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.Periods;
import io.evenkeel.core.simulator.world.World;

/** Compares transitions and requests with the true state of the world. */
public final class Truth {

    /**
     * Longest age of evidence in milliseconds: a probe interval of 30 s, a timeout of 3 s, up to 10 s until the result
     * is sent, and some seconds until another pipeline instance takes over.
     */
    static final long EVIDENCE = 60_000;

    /** A node counts as overloaded by 5 of its last 10 results. */
    static final long STRAIN = 10 * 30_000 + EVIDENCE;

    /** A FAILED cluster must be usable twice in a row before its state changes. */
    static final long CLUSTER_EVIDENCE = 30_000 + EVIDENCE;

    private final World world;

    public Truth(World world) {
        this.world = world;
    }

    /** Whether a node went DOWN although it was healthy. */
    public boolean isFalse(NodeTransition transition) {
        return transition.to() == NodeState.DOWN && transition.from() != NodeState.DOWN
                && wasHealthy(world.node(transition.node()), transition.at().toEpochMilli());
    }

    /** Whether it has been healthy for longer than any evidence lasts. */
    public boolean isHealthy(Node node) {
        return wasHealthy(node, world.now());
    }

    private boolean wasHealthy(Node node, long at) {
        return !was(node.gone(), EVIDENCE, at) && !was(node.strained(), STRAIN, at);
    }

    /** Whether the condition held in a span before a time that a broker has set. */
    private boolean was(Periods condition, long span, long at) {
        long error = world.clocks().error();
        return condition.within(at - span - error, at + error);
    }

    /** Whether it has been running for longer than any evidence lasts. It may be overloaded. */
    public boolean isAlive(Node node) {
        return !node.gone().within(world.now() - EVIDENCE, world.now());
    }

    /** Whether a cluster went FAILED although it was usable all the time. */
    public boolean isFalse(ClusterTransition transition) {
        long at = transition.at().toEpochMilli();
        return transition.to() == ClusterState.FAILED
                && !was(world.cluster(transition.cluster()).unusable(), EVIDENCE, at);
    }

    /** Whether the target had been healthy for so long that the request was a mistake. */
    public boolean isWrong(ActionRequest request) {
        long at = request.issuedAt().toEpochMilli();
        return switch (request.command()) {
            case Command.ReplaceInstance replace -> !was(world.node(replace.node()).gone(), EVIDENCE, at);
            case Command.ClusterTask _ -> false;
            case Command.FailOver over -> !was(world.cluster(over.from()).unusable(), CLUSTER_EVIDENCE, at);
        };
    }

    /** Whether the request was right, but the target recovered before the call. */
    public boolean isOvertaken(ActionRequest request) {
        boolean isBroken = switch (request.command()) {
            case Command.ReplaceInstance replace -> world.node(replace.node()).gone().isNow();
            case Command.ClusterTask _ -> false;
            case Command.FailOver over -> world.cluster(over.from()).unusable().isNow();
        };
        return !isWrong(request) && !isBroken;
    }
}
