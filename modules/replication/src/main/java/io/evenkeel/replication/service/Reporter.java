package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Report;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Condenses the successive statuses of one replication into {@link Report}s. It remembers how complete each index was,
 * so that a temporary failure shows as a growing lag. No I/O. Not thread-safe.
 */
final class Reporter {

    /**
     * The reported state for each stop reason after which the copy still has what was replicated. Any other stop is
     * reported as STOPPED.
     */
    private static final Map<FailureCode, ReplicationReading.State> STOPS =
            Map.of(FailureCode.SOURCE_LOST_WRITES, ReplicationReading.State.SOURCE_LOST, FailureCode.SOURCE_REPLACED,
                    ReplicationReading.State.SOURCE_LOST, FailureCode.FOREIGN_WRITE, ReplicationReading.State.WRITTEN);

    /** The time up to which each index is known to be complete, by index name. */
    private Map<String, Instant> known = Map.of();
    /** The indices of the last poll that are not known to have been complete at any time. */
    private Set<String> unknown = Set.of();
    /**
     * The time of the last poll. An index that is new since then counts as complete as of this time, because the
     * service did not have the index yet.
     */
    private @Nullable Instant lastPoll;
    private boolean hasCaughtUp;

    /** @param earlier the last report of the process that replicated in this direction before; null if there is none */
    Reporter(@Nullable Report earlier) {
        lastPoll = earlier == null ? null : earlier.completeAsOf();
        hasCaughtUp = earlier != null && earlier.hasCaughtUp();
    }

    /**
     * Summarizes all indices in one report: the worst state, the main problem, and the time up to which all copies are
     * complete.
     *
     * @param closedAndComplete the indices that are closed in the source and fully copied, and so have no lag
     */
    Report report(ReplicationStatus status, Set<String> closedAndComplete, Instant now) {
        var indices = status.indices().stream().filter(index -> !closedAndComplete.contains(index.index())).toList();
        var next = new HashMap<String, Instant>();
        var never = new HashSet<String>();
        for (var index : indices) {
            findComplete(index).ifPresentOrElse(time -> next.put(index.index(), time), () -> never.add(index.index()));
        }
        known = next;
        unknown = never;
        lastPoll = status.polledAt();
        var complete = never.isEmpty()
                ? next.values().stream().min(Comparator.naturalOrder()).orElse(status.polledAt())
                : null;
        hasCaughtUp |= complete != null;
        var worst = indices.stream()
                .max(Comparator.comparing(Reporter::state)
                        .thenComparing(index -> index.failure() != null)
                        .thenComparing(index -> describe(index).isPresent()));
        var problem = worst.flatMap(Reporter::describe)
                .or(() -> Optional.ofNullable(status.failure()).map(Failure::message))
                .or(() -> status.problems().stream().findFirst());
        return new Report(now, worst.map(Reporter::state).orElse(ReplicationReading.State.COPYING), complete,
                hasCaughtUp, problem.orElse(null),
                indices.stream().mapToLong(index -> index.progress().rejected()).sum());
    }

    private Optional<Instant> findComplete(IndexStatus index) {
        var before = unknown.contains(index.index()) ? null : known.getOrDefault(index.index(), lastPoll);
        return switch (state(index)) {
            case COPYING -> Stream.of(index.progress().completeAsOf(), index.isResync() ? null : before)
                    .filter(Objects::nonNull)
                    .max(Comparator.naturalOrder());
            case SOURCE_LOST, WRITTEN -> Optional.ofNullable(before);
            case REFUSED, REWINDING, STOPPED, UNKNOWN -> Optional.empty();
        };
    }

    private static ReplicationReading.State state(IndexStatus index) {
        return switch (index.state()) {
            case STOPPED ->
                STOPS.getOrDefault(requireNonNull(index.failure()).code(), ReplicationReading.State.STOPPED);
            case REFUSED -> ReplicationReading.State.REFUSED;
            case FILLING, FOLLOWING, INCOMPLETE, CLOSED, DELETED, WAITING ->
                index.hasFewRejected() ? ReplicationReading.State.COPYING : ReplicationReading.State.REFUSED;
        };
    }

    private static Optional<String> describe(IndexStatus index) {
        return Optional.ofNullable(index.failure())
                .map(Failure::message)
                .or(() -> index.progress().examples().stream().findFirst())
                .or(() -> index.differences().stream().findFirst())
                .map(reason -> index.index() + ": " + reason);
    }
}
