package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The accumulated results of one vantage point for one node.
 *
 * @param observer the agent that published the newest result
 * @param counter the counter of the newest result. A result of the same run with this or a lower counter is a duplicate
 * @param observedAt the time of the newest result
 * @param failing whether the newest counted result is a failure
 * @param streak the number of consecutive scheduled results with the same outcome
 * @param streakSince when that streak began, or null until a result has counted
 * @param history the latest scheduled results; see {@link ResultHistory}
 * @param failures the current episode of failures
 * @param exclusion why the newest failure does not count, or null if it does
 */
public record NodeTally(AgentRun observer, long counter, Instant observedAt, boolean failing, int streak,
        @Nullable Instant streakSince, long history, FailureEpisode failures, @Nullable String exclusion) {

    static NodeTally empty(AgentRun observer, Instant observedAt) {
        return new NodeTally(observer, 0, observedAt, false, 0, null, ResultHistory.NONE, FailureEpisode.NONE, null);
    }

    /**
     * Returns whether a probe result must be ignored: it is a duplicate, or it comes from another agent process and is
     * older than the newest result.
     */
    boolean knows(ProbeSource source, Instant observed) {
        return observer.sent(source) ? source.counter() <= counter : observed.isBefore(observedAt);
    }

    boolean isSilent(EvaluationTime moment, Duration staleAfter) {
        return moment.isSilent(observedAt, staleAfter);
    }

    boolean inTrouble() {
        return failures.isOpen();
    }

    /**
     * Returns this tally updated with one probe result.
     *
     * @param excludedBecause why a failure does not count, or null if it does
     */
    NodeTally plus(NodeProbed result, AgentRun sender, Instant observed, NodePolicy policy,
            @Nullable String excludedBecause) {
        return switch (result.outcome()) {
            case Outcome.Success _ -> succeeded(result, sender, observed, policy);
            case Outcome.Failure _ when excludedBecause != null -> new NodeTally(sender, result.source().counter(),
                    observed, failing, streak, streakSince, history, failures, excludedBecause);
            case Outcome.Failure failure -> failed(result, sender, observed, failure);
        };
    }

    private NodeTally succeeded(NodeProbed result, AgentRun sender, Instant observed, NodePolicy policy) {
        boolean scheduled = result.purpose() == Purpose.SCHEDULED;
        int added = scheduled ? 1 : 0;
        int next = failing ? 1 : streak + added;
        boolean recovered = !inTrouble() || next >= policy.successThreshold();
        return new NodeTally(sender, result.source().counter(), observed, false, next,
                failing || streak == 0 ? observed : streakSince, scheduled ? ResultHistory.succeeded(history) : history,
                recovered
                        ? FailureEpisode.NONE
                        : failures
                                .succeeded(new Evidence(result.source(), observed, result.purpose(), true, "healthy")),
                null);
    }

    private NodeTally failed(NodeProbed result, AgentRun sender, Instant observed, Outcome.Failure failure) {
        var reason = failure.reason();
        boolean scheduled = result.purpose() == Purpose.SCHEDULED;
        // While one agent of a vantage point takes over from another, both probe. Skip the second agent's failure, so
        // that failures do not add up twice as fast.
        boolean overlap = scheduled && failing && streak > 0 && !observer.sent(result.source())
                && observed.isBefore(observedAt.plus(result.timing().interval().dividedBy(2)));
        boolean counts = scheduled && !overlap;
        boolean refused = reason == FailureReason.CONNECT_REFUSED || reason == FailureReason.RESET;
        String summary = failure.detail().isEmpty() ? reason.name() : reason + ": " + failure.detail();
        return new NodeTally(sender, result.source().counter(), observed, true,
                (failing ? streak : 0) + (counts ? 1 : 0), failing ? streakSince : observed,
                counts ? ResultHistory.failed(history, reason) : history, failures.failed(reason, !scheduled && refused,
                        new Evidence(result.source(), observed, result.purpose(), false, summary)),
                null);
    }

    Vote.State voteState(NodePolicy policy, EvaluationTime moment) {
        if (isSilent(moment, policy.staleAfter())) {
            return Vote.State.SILENT;
        }
        if (exclusion != null) {
            return Vote.State.UNRELIABLE;
        }
        if (isConfirmedDown(policy)) {
            return Vote.State.CONFIRMED_DOWN;
        }
        if (!inTrouble()) {
            return streak >= policy.successThreshold() ? Vote.State.UP : Vote.State.RECOVERING;
        }
        if (ResultHistory.allowed(history, policy) != Consequence.NOTHING) {
            return Vote.State.DOWN;
        }
        return failing ? Vote.State.FAILING : Vote.State.RECOVERING;
    }

    private boolean isConfirmedDown(NodePolicy policy) {
        return policy.confirmations() > 0 && failures.confirmations() >= policy.confirmations();
    }

    /** Returns the strongest action that this vantage point's vote allows. */
    Consequence allowed(NodePolicy policy) {
        var counted = ResultHistory.allowed(history, policy);
        var confirmed =
                isConfirmedDown(policy) ? policy.of(FailureReason.CONNECT_REFUSED).mayFollow() : Consequence.NOTHING;
        return counted.compareTo(confirmed) >= 0 ? counted : confirmed;
    }

    private boolean knowsNoFailure() {
        return !inTrouble() && ResultHistory.clean(history);
    }

    /** Returns whether no recent probe has failed, including probes whose failure did not count. */
    boolean isClean() {
        return knowsNoFailure() && exclusion == null;
    }

    /**
     * Returns whether the new tally {@code other} can skip the write to the state store. The time and the sender of a
     * healthy probe result may be lost in a crash.
     */
    boolean survivesAs(NodeTally other, NodePolicy policy) {
        boolean steady = knowsNoFailure() && other.knowsNoFailure();
        return failing == other.failing && failures.confirmations() == other.failures.confirmations()
                && Objects.equals(failures.since(), other.failures.since())
                && failures.reason() == other.failures.reason() && Objects.equals(exclusion, other.exclusion)
                && Objects.equals(streakSince, other.streakSince)
                && Math.min(streak, policy.successThreshold()) == Math.min(other.streak, policy.successThreshold())
                && (steady || history == other.history);
    }
}
