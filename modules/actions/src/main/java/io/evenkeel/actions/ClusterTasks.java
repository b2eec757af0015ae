package io.evenkeel.actions;

import io.evenkeel.core.action.Command;
import java.util.Optional;

/** The steps of operations that happen in Elasticsearch. */
@FunctionalInterface
public interface ClusterTasks {

    /** For a process that knows no cluster. */
    ClusterTasks NONE = (_, _) -> Optional.empty();

    /**
     * Empty if this process does not know the cluster, or the policy that names the indices.
     *
     * @param policyRevision that the task was decided with
     */
    Optional<Effect> effect(Command.ClusterTask task, String policyRevision);
}
