package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ClusterTask;
import io.evenkeel.core.action.Command.ClusterTask.Kind;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.OperationStep;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * An action with several steps: a replacement, a switch or a cleanup. Operations are immutable. The DECISION
 * application stores them in its state, so they survive the crash of a process.
 */
public sealed interface Operation {

    /** The unique id of the operation, which is also the id of its first action request. */
    String id();

    OperationCause cause();

    /** The change that the operation carries out. */
    Command command();

    StepProgress progress();

    Operation with(StepProgress next);

    /** Returns the command that the current step requests, or empty if the step only observes. */
    Optional<Command> stepCommand();

    /** Returns the id of the operation's newest action request. Outcomes of its earlier requests are ignored. */
    default String requestId() {
        return progress().requests() <= 1 ? id() : id() + "." + progress().requests();
    }

    default OperationStep step() {
        return progress().step();
    }

    default boolean answers(String faultKey) {
        return cause() instanceof OperationCause.ByFault fault && fault.faultKey().equals(faultKey);
    }

    /**
     * Replaces an instance. Its node counts as missing until the cluster has all its data nodes again.
     *
     * @param dataNodes the number of data nodes that must be UP before another node is replaced
     * @param excused the names of data nodes that are not counted, because they were already missing in a storm that an
     *     operator has resumed
     * @param drainedNodeId the node's id in Elasticsearch, if its shards are moved away first; otherwise null
     */
    record Replacement(String id, OperationCause cause, Command.ReplaceInstance command, StepProgress progress,
            int dataNodes, SortedSet<String> excused, @Nullable String drainedNodeId) implements Operation {

        public Replacement {
            excused = Collections.unmodifiableSortedSet(excused);
        }

        public ClusterId cluster() {
            return command.node().cluster();
        }

        @Override
        public Replacement with(StepProgress next) {
            return new Replacement(id, cause, command, next, dataNodes, excused, drainedNodeId);
        }

        @Override
        public Optional<Command> stepCommand() {
            return switch (step()) {
                case EXCLUDING -> Optional.of(new ClusterTask(Kind.EXCLUDE_NODE, command, drainedNodeId));
                case DRAINING -> Optional.of(new ClusterTask(Kind.AWAIT_DRAINED, command, drainedNodeId));
                case MARKING_UNHEALTHY -> Optional.of(command);
                default -> Optional.empty();
            };
        }
    }

    /**
     * Moves the traffic of a service, in either direction. The switch ends when clients reach the other cluster.
     *
     * @param blocksWrites whether it blocks writes on the old cluster, and waits until the new cluster has them all
     * @param awaitsQueues whether it waits until the new cluster has the queued writes from before the switch
     */
    record Switch(String id, OperationCause cause, Command.FailOver command, StepProgress progress,
            boolean blocksWrites, boolean awaitsQueues) implements Operation {

        @Override
        public Switch with(StepProgress next) {
            return new Switch(id, cause, command, next, blocksWrites, awaitsQueues);
        }

        /** Returns whether the switch has the step CATCHING_UP. */
        public boolean catchesUp() {
            return blocksWrites || awaitsQueues;
        }

        @Override
        public Optional<Command> stepCommand() {
            return switch (step()) {
                case UNBLOCKING_TARGET -> Optional.of(new ClusterTask(Kind.UNBLOCK_WRITES, command));
                case BLOCKING_WRITES -> Optional.of(new ClusterTask(Kind.BLOCK_WRITES, command));
                case CATCHING_UP -> Optional.of(new ClusterTask(Kind.AWAIT_CATCH_UP, command));
                case MOVING_TRAFFIC -> Optional.of(command);
                default -> Optional.empty();
            };
        }
    }

    /** Removes a write block or an allocation exclusion that Evenkeel has set. It retries until it succeeds. */
    record Cleanup(String id, OperationCause cause, ClusterTask command, StepProgress progress) implements Operation {

        @Override
        public Cleanup with(StepProgress next) {
            return new Cleanup(id, cause, command, next);
        }

        @Override
        public Optional<Command> stepCommand() {
            return Optional.of(command);
        }
    }
}
