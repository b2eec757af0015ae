package io.evenkeel.writer.apply;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.checkpoint.Position;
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

/** What this process knows about a copy: the source of its metrics, its readiness and its alerts. Thread-safe. */
public final class CopyStatus {

    private static final Logger LOG = LoggerFactory.getLogger(CopyStatus.class);
    /** Longer than a restart or a failover, which have their own alerts. */
    private static final Duration OUTAGE_ALERT_AFTER = Duration.ofMinutes(5);
    public static final Duration STALL_PAGES_AFTER = Duration.ofMinutes(1);
    /** Short, because an alert that still fires hides the next dead letters. */
    private static final Duration REJECTION_ALERT_FOR = Duration.ofMinutes(10);

    private final IndexCopy copy;
    private final InstantSource clock;
    private final Map<AlertName, Optional<String>> alerts = new EnumMap<>(AlertName.class);
    private @Nullable Obstacle obstacle;
    /** Since when the cluster answers, and takes nothing. */
    private @Nullable Instant stalledSince;
    private boolean hasWorked;
    private Instant workedAt;
    private Instant noRejectionSince;
    private OptionalLong lag = OptionalLong.empty();
    private long applied;
    private long rejected;

    public CopyStatus(IndexCopy copy, InstantSource clock) {
        this.copy = copy;
        this.clock = clock;
        workedAt = clock.instant();
        noRejectionSince = workedAt;
    }

    public IndexCopy copy() {
        return copy;
    }

    synchronized void setLag(long records) {
        lag = OptionalLong.of(records);
    }

    synchronized void count(Batch.Result result) {
        applied += result.finished() - result.rejections().size();
        rejected += result.rejections().size();
        if (!result.rejections().isEmpty()) {
            var first = result.rejections().getFirst();
            String example = Position.of(first.record()) + ": " + first.reason();
            LOG.atWarn()
                    .addKeyValue("index", copy.id())
                    .addKeyValue("count", result.rejections().size())
                    .addKeyValue("first", example)
                    .log("writes became dead letters");
            noRejectionSince = clock.instant();
            alerts.merge(AlertName.WRITES_REJECTED, Optional.of(example), (firing, next) -> firing.or(() -> next));
        }
    }

    synchronized void setObstacle(Obstacle met) {
        if (obstacle == null || obstacle.kind() != met.kind()) {
            LOG.atWarn()
                    .addKeyValue("index", copy.id())
                    .addKeyValue("kind", met.kind())
                    .addKeyValue("reason", met.text())
                    .log("writes wait in the topic");
        }
        obstacle = met;
        stalledSince = met.kind() == Obstacle.Kind.UNAVAILABLE
                ? null
                : Objects.requireNonNullElse(stalledSince, clock.instant());
        alertFor(met.kind()).ifPresent(alert -> alerts.put(alert, Optional.of(met.text())));
    }

    /** @param reason empty if a comparison has succeeded */
    synchronized void setComparisonFailure(Optional<String> reason) {
        alerts.put(AlertName.COMPARISON_FAILING, reason);
    }

    /** Only this resolves alerts about obstacles: an index that needs a restore still does when its cluster is down. */
    synchronized void clearObstacle() {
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

    private Optional<AlertName> alertFor(Obstacle.Kind kind) {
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
     * The reason of each alert that fires, and none for each that does not. Alerts that this process can't judge yet
     * are left out, so that a restart does not resolve them.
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

    /** Whether the cluster or Kafka did not answer at the last attempt. */
    synchronized boolean isUnavailable() {
        return obstacle != null && obstacle.kind() == Obstacle.Kind.UNAVAILABLE;
    }

    public synchronized boolean needsRestore() {
        return alerts.getOrDefault(AlertName.RESTORE_NEEDED, Optional.empty()).isPresent();
    }

    /** Zero while writes are applied. */
    public synchronized Duration blockedFor() {
        return obstacle == null ? Duration.ZERO : Duration.between(workedAt, clock.instant());
    }

    /** Records that the whole consumer group had not applied at the last inspection; empty before the first one. */
    public synchronized OptionalLong lag() {
        return lag;
    }

    /** Records that this process has applied. */
    public synchronized long applied() {
        return applied;
    }

    /** Dead letters that this process has stored. */
    public synchronized long rejected() {
        return rejected;
    }
}
