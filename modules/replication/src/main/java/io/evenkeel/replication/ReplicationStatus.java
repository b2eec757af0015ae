package io.evenkeel.replication;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How all indices stand, as of the last poll.
 *
 * @param polledAt when that poll began; null before the first one
 * @param retired the names of the hidden copies that the target keeps
 * @param problems with aliases, templates and pipelines
 * @param warnings about what is only compared: stored scripts, users and roles
 * @param failure why the last poll has failed; null if it has not
 * @param isSettled whether each index has caught up with the start, or will not without a person
 */
public record ReplicationStatus(@Nullable Instant polledAt, List<IndexStatus> indices, List<String> retired,
        List<String> problems, List<String> warnings, @Nullable String failure, boolean isSettled) {

    ReplicationStatus failing(String reason, boolean hasGivenUp) {
        return new ReplicationStatus(polledAt, indices, retired, problems, warnings, reason, hasGivenUp);
    }
}
