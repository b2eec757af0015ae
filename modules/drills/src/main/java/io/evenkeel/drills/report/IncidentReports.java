package io.evenkeel.drills.report;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.IncidentId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds reports on real incidents. No drill client has measured them, so they contain only data from the topics. */
public final class IncidentReports {

    /**
     * A report covers at most this much of an incident. An incident that was never resolved could otherwise span
     * months.
     */
    private static final Duration LONGEST = Duration.ofDays(1);
    /**
     * Events are read for this long after the end of the incident, because its last state transition and its resolved
     * alert are not written at the same time.
     */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private IncidentReports() {}

    /** Returns the report, or empty if the topics have no record of this incident. */
    public static Optional<Report> read(AdminSession session, List<DecisionPolicy.Service> services, String incident) {
        var history = session.history();
        var alerts = history.alerts(incident);
        var decisions = history.decisions(incident);
        var id = IncidentId.parse(incident);
        if (id.isEmpty() || (alerts.isEmpty() && decisions.isEmpty())) {
            return Optional.empty();
        }
        var from = id.get().openedAt();
        boolean isOpen = alerts.stream().anyMatch(Alert::fires);
        var end = isOpen
                ? session.fleet().now()
                : Stream.concat(alerts.stream().map(Alert::at), decisions.stream().map(Decision::at))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        var to = Collections.min(List.of(end, from.plus(LONGEST)));
        var course = RecoveryTimeline.of(history.events(from, to.plus(MARGIN)), names(id.get(), alerts, services), from,
                null);
        String summary = alerts.isEmpty() ? decisions.getLast().reason() : alerts.getFirst().title();
        return Optional.of(new Report(incident, "Incident of " + id.get().subject(),
                (isOpen ? "Still open: " : "Ended: ") + summary, from, Duration.between(from, to), null, List.of(),
                List.of(), List.of(), course, List.of()));
    }

    /** Returns the incident's cluster or service, together with the related services and clusters. */
    private static Set<String> names(IncidentId id, List<Alert> alerts, List<DecisionPolicy.Service> services) {
        var own = new HashSet<>(List.of(id.owner().toString()));
        alerts.forEach(alert -> own.addAll(alert.clusterAndService()));
        var names = new HashSet<>(own);
        services.stream()
                .map(DecisionPolicy.Service::names)
                .filter(parts -> !Collections.disjoint(parts, own))
                .forEach(names::addAll);
        return names;
    }
}
