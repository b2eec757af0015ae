package io.evenkeel.admin;

import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The period in which the write block of a switch has rejected the writes of applications.
 *
 * @param from just before the block was set
 * @param to when the block was removed, or else when the switch last made progress
 * @param isOver whether the block was removed. Otherwise it still rejects the applications that have not moved
 */
public record BlockedPeriod(Instant from, Instant to, boolean isOver) {

    /**
     * Returns the period, or empty if the switch has not blocked writes.
     *
     * @param decisions those of a switch, and then of the removal of its block, if any
     */
    public static Optional<BlockedPeriod> of(List<Decision> decisions) {
        var reports = decisions.stream()
                .filter(OperationProgress.class::isInstance)
                .map(OperationProgress.class::cast)
                .dropWhile(report -> report.step() != OperationStep.BLOCKING_WRITES)
                .toList();
        if (reports.isEmpty()) {
            return Optional.empty();
        }
        var last = reports.getLast();
        boolean isOver = last.step() == OperationStep.UNBLOCKING && last.status() == OperationProgress.Status.DONE;
        // If the request to block was refused, the switch ends in that step, and no cleanup follows.
        boolean wasNeverSet =
                last.step() == OperationStep.BLOCKING_WRITES && last.status() == OperationProgress.Status.GIVEN_UP;
        return wasNeverSet
                ? Optional.empty()
                : Optional.of(new BlockedPeriod(reports.getFirst().at(), last.at(), isOver));
    }

    /** Says what to reindex. The times are rounded outwards to whole seconds. */
    public String describe() {
        var end = to.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        return "The write block rejected writes from " + from.truncatedTo(ChronoUnit.SECONDS)
                + (isOver
                        ? " to " + end
                        : " until each application has left the blocked cluster. That is no earlier than " + end
                                + ", and much later for an application that keeps its connections")
                + ". Unless your application retries rejected writes, reindex what it changed or deleted in that period.";
    }
}
