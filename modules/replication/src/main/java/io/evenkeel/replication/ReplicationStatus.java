package io.evenkeel.replication;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.replication.IndexStatus.State;
import io.evenkeel.replication.rules.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The status of all replicated indices as of the last poll.
 *
 * @param polledAt when that poll began; null before the first poll
 * @param retired the names of the hidden, retired copies that the target keeps
 * @param problems the aliases and definitions that could not be copied, and why
 * @param warnings messages that do not affect the outcome, such as those about definitions that are not copied
 * @param failure why the last poll failed; null if it succeeded
 * @param isSettled whether every index has either caught up with the start of the process, or needs an operator
 */
public record ReplicationStatus(@Nullable Instant polledAt, List<IndexStatus> indices, List<String> retired,
        List<String> problems, List<String> warnings, @Nullable Failure failure, boolean isSettled) {

    /** The overall result for all indices. */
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
        if (failure != null || indices.stream().anyMatch(index -> index.state() == State.WAITING)) {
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

    /** Returns what would make the running initial syncs faster, each with the name of its index. */
    public List<String> listAdvice() {
        return indices.stream()
                .filter(index -> index.advice() != null)
                .map(index -> index.index() + ": " + index.advice())
                .toList();
    }

    /** Returns the indices for which a lag is reported: those that follow their source, and those that wait. */
    public List<IndexStatus> findFollowing() {
        return indices.stream()
                .filter(index -> index.follows() || index.state() == State.WAITING)

                .toList();
    }

    /**
     * Returns the oldest time among the {@linkplain #findFollowing following} indices, or empty unless each of them has
     * one.
     *
     * @param asOf selects the time of the writes or of the deletes
     */
    public Optional<Instant> findOldest(Function<IndexStatus.Progress, @Nullable Instant> asOf) {
        var times = new ArrayList<Instant>();
        for (var index : findFollowing()) {
            var time = asOf.apply(index.progress());
            if (time == null) {
                return Optional.empty();
            }
            times.add(time);
        }
        return times.stream().min(Comparator.naturalOrder());
    }

    /**
     * Returns the time up to which the copies of all selected indices are complete. Only deleted indices, and closed
     * ones whose copy was complete when it was closed, are left out.
     *
     * @param asOf selects the time of the writes or of the deletes
     * @return empty if no index is selected, or if an index has no such time, for example during its initial sync, or
     *     while it is stopped
     */
    public Optional<Instant> findOldestOfAll(Function<IndexStatus.Progress, @Nullable Instant> asOf) {
        if (polledAt == null || indices.isEmpty()
                || count(State.SYNCING) + count(State.REFUSED) + count(State.STOPPED) > 0) {
            return Optional.empty();
        }
        return findFollowing().isEmpty() ? Optional.of(polledAt) : findOldest(asOf);
    }

    /** Counts the indices in a state. While the polls fail, no index follows its source, so those count as waiting. */
    public long count(State state) {
        return indices.stream()
                .map(index -> failure != null && index.state() == State.FOLLOWING ? State.WAITING : index.state())
                .filter(state::equals)
                .count();
    }

    /**
     * Returns this status for a process that keeps running. It is settled only if the copies are complete as of the
     * given time, however long ago they first caught up.
     *
     * @param hasSettled whether an earlier status was settled. Current copies are then enough, because any change in a
     *     busy cluster makes another template sync due
     */
    public ReplicationStatus settledIfCompleteAsOf(Instant time, boolean hasSettled) {
        var oldest = findOldestOfAll(IndexStatus.Progress::completeAsOf);
        boolean isSettledNow = isSettled;
        if (oldest.isPresent()) {
            isSettledNow = (isSettled || hasSettled) && !oldest.get().isBefore(time);
        }
        return new ReplicationStatus(polledAt, indices, retired, problems, warnings, failure, isSettledNow);
    }

    ReplicationStatus withIndices(List<IndexStatus> next) {
        return new ReplicationStatus(polledAt, next, retired, problems, warnings, failure, isSettled);
    }

    ReplicationStatus failing(Failure reason, boolean hasGivenUp) {
        return new ReplicationStatus(polledAt, indices, retired, problems, warnings, reason, hasGivenUp);
    }
}
