package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of the replication of a service. A writer stores it in the target every second, so that the survivor of a
 * failover knows what it has.
 *
 * @param at when it was written. All times are of the writer's clock
 * @param completeAsOf the target has each write and delete from before this time; null until it has caught up, and
 *     while an index is stopped for another reason than writes to it
 * @param hasCaughtUp whether it has been complete once since it became the target
 */
public record Report(Instant at, ReplicationReading.State state, @Nullable Instant completeAsOf, boolean hasCaughtUp,
        @Nullable String problem, long rejected) {

    /** Longer than a takeover by another writer. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(30);

    public Report {
        requireNonNull(at);
        requireNonNull(state);
    }

    /** For a target that has not caught up, and into which nothing is copied now. */
    public static Report waiting(Instant at, ReplicationReading.State state, String problem) {
        return new Report(at, state, null, false, problem, 0);
    }

    public ReplicationReading toReading(ServiceId service, ClusterId cluster, long unreplicated, Instant now) {
        var lag = Optional.ofNullable(completeAsOf)
                .map(time -> time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
        String silence = "no 'evenkeel writer' has reported since " + Times.minute(at, now);
        return new ReplicationReading(service, cluster, state, lag.orElse(null),
                at.plus(SILENT_AFTER).isAfter(now) ? problem : problem == null ? silence : problem + "; " + silence,
                rejected, unreplicated);
    }
}
