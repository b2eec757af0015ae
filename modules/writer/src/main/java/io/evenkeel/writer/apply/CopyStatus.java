package io.evenkeel.writer.apply;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.checkpoint.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this process can apply queued writes to one index in one cluster, and its lag and record counts. Metrics,
 * readiness and alerts are derived from this state. Thread-safe.
 */
public final class CopyStatus {

    private static final Logger LOG = LoggerFactory.getLogger(CopyStatus.class);
    /**
     * How long the cluster or Kafka must be unavailable before WritesLagging fires. It is longer than a restart or
     * failover, which have their own alerts.
     */
    private static final Duration OUTAGE_ALERT_AFTER = Duration.ofMinutes(5);
    public static final Duration STALL_PAGES_AFTER = Duration.ofMinutes(1);
    /** How long the alert for dead letters fires. It is short, because a firing alert hides further dead letters. */
    private static final Duration REJECTION_ALERT_FOR = Duration.ofMinutes(10);

    private final QueuedCopy copy;
    private final InstantSource clock;
    private final Map<AlertName, Optional<String>> alerts = new EnumMap<>(AlertName.class);
    private @Nullable WriteFailure obstacle;
    /** Since when the cluster has been responding without accepting any write. */
    private @Nullable Instant stalledSince;
    private boolean hasWorked;
    private Instant workedAt;
    private Instant noRejectionSince;
    private OptionalLong lag = OptionalLong.empty();
    private long applied;
    private long rejected;

    public CopyStatus(QueuedCopy copy, InstantSource clock) {
        this.copy = copy;
        this.clock = clock;
        workedAt = clock.instant();
        noRejectionSince = workedAt;
    }

    public QueuedCopy copy() {
        return copy;
    }

    synchronized void setLag(long records) {
        lag = OptionalLong.of(records);
    }

    synchronized void count(WriteBatch.Result result) {
        applied += result.finished() - result.rejections().size();
        rejected += result.rejections().size();
        if (!result.rejections().isEmpty()) {
            var first = result.rejections().getFirst();
            String example = RecordPosition.of(first.record()) + ": " + first.reason();
            LOG.atWarn()
                    .addKeyValue("index", copy.id())
                    .addKeyValue("count", result.rejections().size())
                    .addKeyValue("first", example)
                    .log("writes became dead letters");
            noRejectionSince = clock.instant();
            alerts.merge(AlertName.WRITES_REJECTED, Optional.of(example), (firing, next) -> firing.or(() -> next));
        }
    }

    synchronized void setFailure(WriteFailure met) {
        if (obstacle == null || obstacle.kind() != met.kind()) {
            LOG.atWarn()
                    .addKeyValue("index", copy.id())
                    .addKeyValue("kind", met.kind())
                    .addKeyValue("reason", met.text())
                    .log("writes wait in the topic");
        }
        obstacle = met;
        stalledSince = met.kind() == WriteFailure.Kind.UNAVAILABLE
                ? null
                : Objects.requireNonNullElse(stalledSince, clock.instant());
        alertFor(met.kind()).ifPresent(alert -> alerts.put(alert, Optional.of(met.text())));
    }

    /**
     * Records whether the background comparison of the two copies keeps failing, which fires or resolves its alert.
     *
     * @param reason why the comparison failed, or empty if it succeeded
     */
    synchronized void setComparisonFailure(Optional<String> reason) {
        alerts.put(AlertName.COMPARISON_FAILING, reason);
    }

    /**
     * Records that writes are applied. Nothing else resolves the alerts about blocked writes, because an index that
     * needs a restore still needs it while its cluster is down.
     */
    synchronized void clearFailure() {
        if (obstacle != null || !hasWorked) {
            LOG.atInfo().addKeyValue("index", copy.id()).log("writes are applied");
            Stream.of(AlertName.WRITES_LAGGING, AlertName.WRITES_STOPPED, AlertName.RESTORE_NEEDED)
                    .forEach(alert -> alerts.put(alert, Optional.empty()));
        }
        obstacle = null;
        stalledSince = null;
        hasWorked = true;
        workedAt = clock.instant();
    }

    private Optional<AlertName> alertFor(WriteFailure.Kind kind) {
        boolean lasts = stalledSince != null && !clock.instant().isBefore(stalledSince.plus(STALL_PAGES_AFTER));
        return switch (kind) {
            case UNAVAILABLE ->
                Optional.of(AlertName.WRITES_LAGGING).filter(_ -> blockedFor().compareTo(OUTAGE_ALERT_AFTER) >= 0);
            case STALLED -> Optional.of(AlertName.WRITES_STOPPED).filter(_ -> lasts);
            case REFUSED -> Optional.of(lasts ? AlertName.WRITES_STOPPED : AlertName.WRITES_LAGGING);
            case UNSAFE -> Optional.of(AlertName.WRITES_STOPPED);
            case NEEDS_RESTORE -> Optional.of(AlertName.RESTORE_NEEDED);
        };
    }

    /**
     * Returns the alerts, with the reason if an alert is firing and empty if it is not. Alerts that this process cannot
     * evaluate yet are omitted, so that a restart does not resolve them.
     */
    public synchronized Map<AlertName, Optional<String>> alerts() {
        if (!clock.instant().isBefore(noRejectionSince.plus(REJECTION_ALERT_FOR))) {
            alerts.put(AlertName.WRITES_REJECTED, Optional.empty());
        }
        return Map.copyOf(alerts);
    }

    /** Why writes are not applied; empty if they are. */
    public synchronized Optional<String> whyNotReady() {
        if (obstacle != null) {
            return Optional.of(obstacle.describe());
        }
        return hasWorked ? Optional.empty() : Optional.of("starting");
    }

    /** Returns whether the cluster or Kafka was unavailable at the last attempt. */
    synchronized boolean isUnavailable() {
        return obstacle != null && obstacle.kind() == WriteFailure.Kind.UNAVAILABLE;
    }

    public synchronized boolean needsRestore() {
        return alerts.getOrDefault(AlertName.RESTORE_NEEDED, Optional.empty()).isPresent();
    }

    /** Returns how long writes have been blocked, or zero while they are applied. */
    public synchronized Duration blockedFor() {
        return obstacle == null ? Duration.ZERO : Duration.between(workedAt, clock.instant());
    }

    /** Returns the lag of the whole consumer group in records at the last inspection. Empty before the first one. */
    public synchronized OptionalLong lag() {
        return lag;
    }

    /** Returns the number of records that this process has applied to the copy. */
    public synchronized long applied() {
        return applied;
    }

    /** Returns the number of dead letters that this process has stored for the copy. */
    public synchronized long rejected() {
        return rejected;
    }
}
