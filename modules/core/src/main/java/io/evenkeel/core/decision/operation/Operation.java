package io.evenkeel.core.decision.operation;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.OperationStep;
import java.util.Collections;
import java.util.SortedSet;

/** Something that Evenkeel does in several steps. DECISION stores it, so it survives the death of a process. */
public sealed interface Operation {

    /** Unique. Its request has the same id. */
    String id();

    OperationCause cause();

    /** The change that it is for. */
    Command command();

    Progress progress();

    default OperationStep step() {
        return progress().step();
    }

    default boolean answers(String faultKey) {
        return cause() instanceof OperationCause.ByFault fault && fault.faultKey().equals(faultKey);
    }

    /**
     * Replaces an instance. Its node counts as missing until the cluster has its data nodes again.
     *
     * @param dataNodes that must be UP before another node is replaced
     * @param excused names of data nodes that are not counted: they were missing already, and a person has resumed
     */
    record Replacement(String id, OperationCause cause, Command.ReplaceInstance command, Progress progress,
            int dataNodes, SortedSet<String> excused) implements Operation {

        public Replacement {
            excused = Collections.unmodifiableSortedSet(excused);
        }

        public ClusterId cluster() {
            return command.node().cluster();
        }

        public Replacement with(Progress next) {
            return new Replacement(id, cause, command, next, dataNodes, excused);
        }
    }

    /** Moves the traffic of a service, in either direction. It ends when clients reach the other cluster. */
    record Switch(String id, OperationCause cause, Command.FailOver command, Progress progress) implements Operation {

        public Switch with(Progress next) {
            return new Switch(id, cause, command, next);
        }
    }
}
