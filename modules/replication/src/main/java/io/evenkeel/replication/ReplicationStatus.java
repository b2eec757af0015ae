package io.evenkeel.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How all indices stand, as of the last poll.
 *
 * @param polledAt when that poll began; null before the first one
 * @param retired the names of the hidden copies that the target keeps
 * @param problems with aliases, templates and pipelines
 * @param warnings about stored scripts, users and roles, external versions, and stored state that is ignored
 * @param failure why the last poll has failed; null if it has not
 * @param isSettled whether each index has caught up with the start, or will not without a person
 */
public record ReplicationStatus(@Nullable Instant polledAt, List<IndexStatus> indices, List<String> retired,
        List<String> problems, List<String> warnings, @Nullable Failure failure, boolean isSettled) {

    /** The verdict on all indices together. */
    public enum Outcome {
        CAUGHT_UP,
        /** Nothing is wrong, but the status is not {@linkplain #isSettled settled} yet. */
        SYNCING,
        /** An index, a document or a definition was not copied, or no index is selected. */
        INCOMPLETE,
        /** A cluster or an index is unavailable, or rejects the requests. */
        WAITING
    }

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Outcome outcome() {
        if (failure != null || indices.stream().anyMatch(index -> index.state() == IndexStatus.State.WAITING)) {
            return Outcome.WAITING;
        }
        boolean isComplete = indices.stream()
                .allMatch(index -> index.failure() == null && index.progress().rejected() == 0
                        && index.differences().isEmpty());
        if (!isComplete || !problems.isEmpty() || indices.isEmpty()) {
            return Outcome.INCOMPLETE;
        }
        return isSettled ? Outcome.CAUGHT_UP : Outcome.SYNCING;
    }

    /** The indices that have a lag: those that follow their source, and those that are waiting but not closed. */
    public List<IndexStatus> findFollowing() {
        return indices.stream()
                .filter(index -> index.follows() || index.state() == IndexStatus.State.WAITING)
                .filter(index -> index.failure() == null || index.failure().code() != FailureCode.INDEX_CLOSED)
                .toList();
    }

    /**
     * The oldest time of all {@linkplain #findFollowing following} indices. Empty unless each of them has one.
     *
     * @param asOf chooses the writes or the deletes
     */
    public Optional<Instant> findOldest(Function<IndexStatus.Progress, @Nullable Instant> asOf) {
        var following = findFollowing();
        var times = following.stream().flatMap(index -> Stream.ofNullable(asOf.apply(index.progress()))).toList();
        return times.size() < following.size() ? Optional.empty() : times.stream().min(Comparator.naturalOrder());
    }

    ReplicationStatus failing(Failure reason, boolean hasGivenUp) {
        return new ReplicationStatus(polledAt, indices, retired, problems, warnings, reason, hasGivenUp);
    }
}
