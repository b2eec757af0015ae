package io.evenkeel.core.decision.state;

import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest reading of a queued index in one cluster.
 *
 * @param at when the reading began, on the broker's clock
 */
public record KnownQueue(QueueReading reading, Instant at) {

    /** The age of the oldest write that was not applied, in whole seconds; empty if Kafka could not be read. */
    public Optional<Duration> lag() {
        return Optional.ofNullable(reading.backlog())
                .map(backlog -> backlog.writes() == 0 || backlog.oldest() == null
                        ? 0
                        : Duration.between(backlog.oldest(), at).toSeconds())
                .map(seconds -> Duration.ofSeconds(Math.max(0, seconds)));
    }

    /** Says how many writes only this cluster has rejected, if it has. */
    public Optional<String> describeRejected() {
        return Optional.ofNullable(reading.backlog())
                .filter(backlog -> backlog.rejected() > 0)
                .map(backlog -> name() + " lacks " + backlog.rejected() + " writes that only it has rejected");
    }

    Optional<String> describeLoss() {
        return reading.needsRestore() ? Optional.of(name() + " needs restore: " + reading.problem()) : Optional.empty();
    }

    /** Whether the reading is too old to count. */
    public boolean isOutdated(WriteQueue queue, Instant now) {
        return at.plus(queue.maxAge()).isBefore(now);
    }

    /** A reading that begins at another time, and finds the same lag. */
    public QueueReading repeatAt(Instant time) {
        var backlog = reading.backlog();
        var moved = backlog == null || backlog.writes() == 0
                ? backlog
                : new QueueReading.Backlog(backlog.writes(), time.minus(lag().orElseThrow()), backlog.rejected());
        return new QueueReading(reading.service(), reading.cluster(), reading.index(), Duration.ZERO, moved,
                reading.needsRestore(), reading.problem());
    }

    /**
     * @param awayAt when the last outage of the cluster began or ended; null if it had none
     * @param toleratesRejected whether dead letters are only reported
     */
    DataVerdict judge(WriteQueue queue, @Nullable Instant awayAt, boolean toleratesRejected, Instant now) {
        var backlog = reading.backlog();
        if (reading.needsRestore()) {
            return new DataVerdict.Behind(describeLoss().orElseThrow());
        }
        if (backlog == null || reading.problem() != null) {
            return new DataVerdict.Unknown(name() + " cannot be checked: " + reading.problem());
        }
        if (awayAt != null && at.isBefore(awayAt)) {
            return new DataVerdict.Unknown(name() + " was not checked since the outage of " + reading.cluster());
        }
        if (isOutdated(queue, now)) {
            return new DataVerdict.Unknown(name() + " was last checked at " + Times.minute(at, now));
        }
        var lag = lag().orElseThrow();
        String detail = name() + " is " + backlog.writes() + " writes and " + lag.toSeconds() + " s behind, "
                + queue.maxLag().toSeconds() + " s allowed" + describeRejected().map("; "::concat).orElse("");
        return lag.compareTo(queue.maxLag()) > 0 || (backlog.rejected() > 0 && !toleratesRejected)
                ? new DataVerdict.Behind(detail)
                : new DataVerdict.CaughtUp(detail);
    }

    private String name() {
        return reading.cluster() + "/" + reading.index();
    }
}
