package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.text.Counts;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.FailureCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists why the indices of a running replication are stopped or waiting. */
final class StatusProblems {

    private StatusProblems() {}

    /**
     * Returns the problems, with failures first.
     *
     * @param closedAndComplete the indices that are closed in the source and fully copied, and so wait for nothing
     */
    static List<Problem> list(ReplicationStatus status, Set<String> closedAndComplete) {
        var problems = new ArrayList<Problem>();
        var indices = new ArrayList<>(status.indices());
        indices.removeIf(index -> closedAndComplete.contains(index.index()));
        indices.sort(Comparator.comparing(index -> index.failure() == null));
        for (var index : indices) {
            describe(index).ifPresent(reason -> problems.add(new Problem(state(index), index.index(), reason)));
        }
        if (status.failure() != null) {
            problems.add(new Problem(State.COPYING, null, status.failure().message()));
        }
        for (String reason : status.problems()) {
            problems.add(new Problem(State.COPYING, null, reason));
        }
        return problems;
    }

    private static State state(IndexStatus index) {
        return switch (index.state()) {
            case STOPPED -> state(requireNonNull(index.failure()).code());
            case REFUSED -> State.REFUSED;
            case SYNCING, FOLLOWING, INCOMPLETE, CLOSED, DELETED, WAITING ->
                index.hasFewRejected() ? State.COPYING : State.REFUSED;
        };
    }

    private static State state(FailureCode stop) {
        if (stop.isLossOfSource()) {
            return State.SOURCE_LOST;
        }
        return stop == FailureCode.FOREIGN_WRITE ? State.WRITTEN : State.STOPPED;
    }

    private static Optional<String> describe(IndexStatus index) {
        if (index.failure() != null) {
            return Optional.of(index.failure().message());
        }
        var progress = index.progress();
        if (!progress.examples().isEmpty()) {
            return Optional.of(progress.examples().getFirst());
        }
        if (progress.rejected() > 0) {
            return Optional.of("the target has rejected " + Counts.exact(progress.rejected(), "document"));
        }
        var seed = index.seed();
        if (seed != null) {
            return Optional.of(seed.describe() + " (" + seed.snapshot() + " in repository " + seed.repository() + ")"
                    + (index.advice() == null ? "" : ": " + index.advice()));
        }
        return index.advice() == null ? index.differences().stream().findFirst() : Optional.of(index.advice());
    }
}
