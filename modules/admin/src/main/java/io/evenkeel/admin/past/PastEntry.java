package io.evenkeel.admin.past;

import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the history: an incident, an approval, a failover, a switch or a drill.
 *
 * @param subjects the affected clusters and services
 * @param endedAt null while it is ongoing, or if the end is unknown. For a failover or a switch, the time at which
 *     Route 53 had the change
 * @param by who acknowledged the incident, approved the action, requested the switch or started the drill; null if no
 *     operator did
 * @param outageSeconds null if the outage was not measured
 * @param report the id of its report; null if it has none
 */
public record PastEntry(Kind kind, String title, List<String> subjects, Instant startedAt, @Nullable Instant endedAt,
        @Nullable String by, @Nullable Long outageSeconds, @Nullable String report) {

    public enum Kind {
        INCIDENT, APPROVAL, FAILOVER, SWITCH, DRILL
    }

    /**
     * Returns the time by which the history is sorted. For a move, that is its end, so that it follows its approval.
     */
    Instant happenedAt() {
        return (kind == Kind.FAILOVER || kind == Kind.SWITCH) && endedAt != null ? endedAt : startedAt;
    }

    static PastEntry of(DrillRun run) {
        var result = Optional.ofNullable(run.result());
        return new PastEntry(Kind.DRILL, run.drill() + " on " + run.service() + ": " + run.status().label(),
                List.of(run.service().value(), run.target().cluster().value()), run.startedAt(),
                result.map(known -> run.startedAt().plus(known.length())).orElse(null), run.by().toString(),
                result.map(DrillRun.Result::outage).map(PastEntry::seconds).orElse(null),
                result.isPresent() ? run.id() : null);
    }

    static PastEntry of(Approval approval) {
        var owner = IncidentId.parse(approval.incident()).map(id -> id.owner().toString());
        return new PastEntry(Kind.APPROVAL, approval.text(),
                Stream.concat(Stream.of(approval.subject()), owner.stream()).toList(), approval.at(), approval.at(),
                approval.by(), null, approval.incident());
    }

    /**
     * Creates the history entry for a failover or a planned switch, including the outage that preceded it.
     *
     * @param command the operator command that caused the move; null if there was none
     * @param approval the approval that allowed the failover; null if there was none
     */
    static PastEntry of(FailoverTransition move, @Nullable OperatorCommand command, @Nullable Approval approval,
            ServiceUptime uptime) {
        var service = uptime.service();
        var incident = IncidentId.parse(String.valueOf(move.incident()))
                .orElseGet(() -> new IncidentId(service.id().value(), move.at()));
        // The incident id of a failover names the failed cluster, whereas that of a switch names the service.
        boolean isFailover = command == null && !incident.subject().equals(service.id().value());
        String moved = service.id() + " moved to " + move.active();
        String title =
                isFailover ? "Evenkeel moved " + service.id() + " to " + move.active() : moved + ", without Evenkeel";
        String by = null;
        if (command != null) {
            by = command.by().toString();
            title = moved + ": " + command.reason();
        } else if (approval != null) {
            by = approval.by();
            title = moved + ", approved by " + by;
        }
        return new PastEntry(isFailover ? Kind.FAILOVER : Kind.SWITCH, title, service.names(), incident.openedAt(),
                move.at(), by, outage(uptime.between(incident.openedAt(), move.at(), _ -> true)), move.incident());
    }

    static @Nullable Long outage(Uptime.Total total) {
        return total.measured().isZero() ? null : seconds(total.outage());
    }

    /** Rounds up to seconds, so that a short outage does not become 0. */
    static long seconds(Duration time) {
        return Math.ceilDiv(time.toMillis(), 1_000);
    }
}
