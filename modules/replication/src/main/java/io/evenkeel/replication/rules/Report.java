package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of the replication of a service. A writer stores it in the target every second, so that the survivor of a
 * failover knows what it has.
 *
 * @param at when it was written. All times are of the writer's clock
 * @param completeAsOf the target has each write and delete from before this time; null until it has caught up, and
 *     while an index is stopped for another reason than writes to it
 * @param hasCaughtUp whether it has been complete once since it became the target
 * @param data what the target lacks, which decides a failover; null if that is not known
 * @param closedInBoth the closed copies whose source is closed too. A writer that cannot reach the source needs them
 */
public record Report(Instant at, ReplicationReading.State state, @Nullable Instant completeAsOf, boolean hasCaughtUp,
        @Nullable String problem, long rejected, @Nullable ReplicatedData data, Set<String> closedInBoth) {

    /** Longer than a takeover by another writer. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(30);

    public Report {
        requireNonNull(at);
        requireNonNull(state);
        closedInBoth = Set.copyOf(closedInBoth);
    }

    /** Without the results of a check of the target. */
    public Report(Instant at, ReplicationReading.State state, @Nullable Instant completeAsOf, boolean hasCaughtUp,
            @Nullable String problem, long rejected) {
        this(at, state, completeAsOf, hasCaughtUp, problem, rejected, null, Set.of());
    }

    /** For a target that has not caught up, and into which nothing is copied now. */
    public static Report waiting(Instant at, ReplicationReading.State state, String problem) {
        return new Report(at, state, null, false, problem, 0);
    }

    public Report withProblem(String next) {
        return new Report(at, state, completeAsOf, hasCaughtUp, next, rejected, data, closedInBoth);
    }

    public Report with(@Nullable ReplicatedData next) {
        return new Report(at, state, completeAsOf, hasCaughtUp, problem, rejected, next, closedInBoth);
    }

    public Report withClosedInBoth(Set<String> next) {
        return new Report(at, state, completeAsOf, hasCaughtUp, problem, rejected, data, next);
    }

    public ReplicationReading toReading(ServiceId service, ClusterId cluster, long unreplicated, Instant now) {
        var lag = Optional.ofNullable(completeAsOf)
                .map(time -> time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
        String silence = "no 'evenkeel writer' has reported since " + Times.minute(at, now);
        return new ReplicationReading(service, cluster, state, lag.orElse(null),
                at.plus(SILENT_AFTER).isAfter(now) ? problem : problem == null ? silence : problem + "; " + silence,
                rejected, unreplicated, data, now);
    }
}
