package io.evenkeel.admin.past;

import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.order.OneTimeOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the history: an incident, a failover, a switch or a drill.
 *
 * @param subjects the affected clusters and services
 * @param endedAt null while it is ongoing, or if the end is unknown. For a failover or a switch, the time at which
 *     Route 53 had the change
 * @param by who acknowledged the incident, requested the switch or started the drill; null if no operator did
 * @param outageSeconds null if the outage was not measured
 * @param report the id of its report; null if it has none
 */
public record PastEntry(Kind kind, String title, List<String> subjects, Instant startedAt, @Nullable Instant endedAt,
        @Nullable String by, @Nullable Long outageSeconds, @Nullable String report) {

    public enum Kind {
        INCIDENT, FAILOVER, SWITCH, DRILL
    }

    static PastEntry of(DrillRun run) {
        var result = Optional.ofNullable(run.result());
        return new PastEntry(Kind.DRILL, run.drill() + " on " + run.service() + ": " + run.status().label(),
                List.of(run.service().value(), run.target().cluster().value()), run.startedAt(),
                result.map(known -> run.startedAt().plus(known.length())).orElse(null), run.by().toString(),
                result.map(DrillRun.Result::outage).map(PastEntry::seconds).orElse(null),
                result.isPresent() ? run.id() : null);
    }

    /**
     * Creates the history entry for a failover or a switchover, including the outage that preceded it.
     *
     * @param order the operator command that caused the move; null if there was none
     */
    static PastEntry of(FailoverTransition move, @Nullable OneTimeOrder order, ServiceUptime uptime) {
        var service = uptime.service();
        var incident = IncidentId.parse(String.valueOf(move.incident()))
                .orElseGet(() -> new IncidentId(service.id().value(), move.at()));
        // The incident id of a failover names the failed cluster, whereas that of a switch names the service.
        boolean isFailover = order == null && !incident.subject().equals(service.id().value());
        String moved = service.id() + " moved to " + move.active();
        String title = isFailover
                ? "Evenkeel moved " + service.id() + " to " + move.active()
                : moved + (order == null ? ", without Evenkeel" : ": " + order.reason());
        return new PastEntry(isFailover ? Kind.FAILOVER : Kind.SWITCH, title, service.names(), incident.openedAt(),
                move.at(), order == null ? null : order.by().toString(),
                outage(uptime.between(incident.openedAt(), move.at(), _ -> true)), move.incident());
    }

    static @Nullable Long outage(Uptime.Total total) {
        return total.measured().isZero() ? null : seconds(total.outage());
    }

    /** Rounds up to seconds, so that a short outage does not become 0. */
    static long seconds(Duration time) {
        return Math.ceilDiv(time.toMillis(), 1_000);
    }
}
