package io.evenkeel.core.data;

import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest reading of a queued index in one cluster.
 *
 * @param at when the reading began, on the broker's clock
 */
public record KnownQueue(QueueReading reading, Instant at) {

    /** If the two clusters' copies of a queued index were last compared longer ago than this, an alert reports it. */
    private static final Duration COMPARISON_IS_OLD = Duration.ofMinutes(30);

    /** Returns the age of the oldest unapplied write, in whole seconds. Empty if Kafka could not be read. */
    public Optional<Duration> lag() {
        var backlog = reading.backlog();
        if (backlog == null) {
            return Optional.empty();
        }
        if (backlog.writes() == 0 || backlog.oldest() == null) {
            return Optional.of(Duration.ZERO);
        }
        return Optional.of(Duration.ofSeconds(Math.max(0, Duration.between(backlog.oldest(), at).toSeconds())));
    }

    /**
     * Returns how far this cluster lags behind the service's other cluster in applying the queued writes. Lag that both
     * clusters share does not count, because it is no reason to stay on a dead cluster.
     */
    public Optional<Duration> ownLag() {
        var backlog = reading.backlog();
        if (backlog == null) {
            return Optional.empty();
        }
        long seconds = lag().orElseThrow().toSeconds() - backlog.sharedSeconds();
        return Optional.of(Duration.ofSeconds(Math.max(0, seconds)));
    }

    /**
     * Describes how many documents differ between the two clusters and are wrong in this cluster. Empty if none are.
     */
    Optional<String> describeWrong() {
        var comparison = reading.comparison();
        return comparison == null ? Optional.empty() : comparison.describeWrong().map(wrong -> name() + ": " + wrong);
    }

    /** Reports if the writer has not compared the index for a long time. */
    public Optional<String> describeOldComparison(Instant now) {
        var comparison = reading.comparison();
        var comparedAt = comparison == null ? null : comparison.comparedAt();
        if (comparedAt == null || !comparedAt.isBefore(now.minus(COMPARISON_IS_OLD))) {
            return Optional.empty();
        }
        return Optional.of(reading.index() + " was last compared at " + Times.minute(comparedAt, now));
    }

    private String howToRepair() {
        return ". To repair: " + CommandLine.of(new Remedy.Repair(reading.service(), reading.index()));
    }

    Optional<String> describeLoss() {
        return reading.needsRestore() ? Optional.of(name() + " needs restore: " + reading.problem()) : Optional.empty();
    }

    /** Returns whether the reading is too old to use. */
    public boolean isOutdated(WriteQueue queue, Instant now) {
        return at.plus(queue.maxAge()).isBefore(now);
    }

    /** Returns a reading that begins at the given time and shows the same lag. */
    public QueueReading repeatAt(Instant time) {
        var backlog = reading.backlog();
        var moved = backlog == null || backlog.writes() == 0
                ? backlog
                : new QueueReading.Backlog(backlog.writes(), time.minus(lag().orElseThrow()), backlog.sharedSeconds());
        return new QueueReading(reading.service(), reading.cluster(), reading.index(), Duration.ZERO, moved,
                reading.needsRestore(), reading.problem(), reading.comparison());
    }

    /**
     * Returns what the cluster lacks in this index.
     *
     * @param awayAt when the last outage of the cluster began or ended; null if it had none
     */
    List<DataFact> facts(WriteQueue queue, @Nullable Instant awayAt, Instant now) {
        var loss = describeLoss();
        if (loss.isPresent()) {
            return List.of(new DataFact.OtherHistory(loss.get()));
        }
        var lag = findLag(queue, awayAt, now);
        var found = reading.comparison();
        if (found == null || found.wrong() == 0) {
            return List.of(lag);
        }
        long documents = found.coverage().covered();
        String wrong = describeWrong().orElseThrow()
                + (Tolerance.accepts(found.wrong(), documents) ? "" : ", 1 % allowed") + howToRepair();
        return List.of(lag, new DataFact.Missing(found.lacking(), documents, wrong),
                new DataFact.Differing(found.wrong(), documents, wrong));
    }

    private DataFact findLag(WriteQueue queue, @Nullable Instant awayAt, Instant now) {
        var backlog = reading.backlog();
        if (backlog == null || reading.problem() != null) {
            return new DataFact.Unknown(name() + " cannot be checked: " + reading.problem());
        }
        if (awayAt != null && at.isBefore(awayAt)) {
            return new DataFact.Unknown(name() + " was not checked since the outage of " + reading.cluster());
        }
        if (isOutdated(queue, now)) {
            return new DataFact.Unknown(name() + " was last checked at " + Times.minute(at, now));
        }
        var lag = ownLag().orElseThrow();
        String shared = backlog.sharedSeconds() == 0
                ? ""
                : " (not counting " + backlog.sharedSeconds() + " s that both clusters are behind)";
        return new DataFact.Lag(lag, queue.maxLag(),
                name() + " is " + Plural.of(backlog.writes(), "write") + " and " + lag.toSeconds() + " s behind, "
                        + queue.maxLag().toSeconds() + " s allowed" + shared,
                "would return outdated results until it has caught up. No queued write would be lost");
    }

    private String name() {
        return reading.cluster() + "/" + reading.index();
    }
}
