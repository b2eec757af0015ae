package io.evenkeel.replication;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How all indices stand, as of the last poll.
 *
 * @param retired the names of the hidden copies that the target keeps
 * @param problems with aliases, templates and pipelines
 * @param warnings about what is only compared: stored scripts, users and roles
 * @param failure why the last poll has failed; null if it has not
 * @param isSettled whether each index has caught up with the start, or will not without a person
 */
public record ReplicationStatus(List<IndexStatus> indices, List<String> retired, List<String> problems,
        List<String> warnings, @Nullable String failure, boolean isSettled) {

    ReplicationStatus failing(String reason, boolean hasGivenUp) {
        return new ReplicationStatus(indices, retired, problems, warnings, reason, hasGivenUp);
    }
}
