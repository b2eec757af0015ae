package io.evenkeel.core.alert;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Maintains the alerts about a service that runs on its standby or cannot fail over. Their statements about a failover
 * or a switch come from the {@link Readiness} that the DECISION application publishes.
 */
final class ProtectionAlerts {
    private static final Duration PAGES_AFTER = Duration.ofMinutes(30);
    /** If one of these gates blocks, an operator has chosen to keep traffic where it is. */
    private static final Set<GateName> CHOSEN = Set.of(GateName.HOLD, GateName.ARMED);

    private final AlertStep step;
    private final AlertState state;
    private final Service service;
    private final Optional<Readiness> readiness;

    ProtectionAlerts(AlertStep step, Service service) {
        this.step = step;
        this.service = service;
        state = step.state();
        readiness = state.readiness(service.id());
    }

    static String onStandby(ServiceId service) {
        return "*/service/" + service;
    }

    /** Keeps an alert open until the service is back on its primary. The alert says when failback is possible. */
    void checkStandby() {
        var status = state.services().get(service.id().value());
        if (status == null || !status.active().equals(service.standby())) {
            String title = service.id() + " runs on " + service.primary() + " again";
            step.resolve(onStandby(service.id()), title,
                    title + readiness.map(ProtectionAlerts::describeFailover).orElse(""));
        } else {
            step.report(new Problem(onStandby(service.id()),
                    new IncidentId("service/" + service.id(), status.since()).toString(), Severity.WARN,
                    Labels.of(AlertName.SERVICE_UNPROTECTED, Labels.CLUSTER, service.primary().value()),
                    withLastWrite(describeStandby(), status), status.since()));
        }
    }

    private static String describeFailover(Readiness readiness) {
        var obstacle = readiness.findObstacle();
        if (obstacle.isPresent()) {
            return ". It cannot fail over yet: " + obstacle.get().detail();
        }
        return ", and can fail over" + (readiness.failover().isEmpty() ? "" : " after your approval");
    }

    /**
     * Builds the text for a service that runs on its standby. It omits the lag of the primary, because the lag varies
     * with each reading, and each new text publishes a new version of the alert.
     */
    private AlertText describeStandby() {
        var primary = service.primary();
        boolean isBlocked = readiness.flatMap(Readiness::findObstacle).isPresent();
        String runs =
                service.id() + " runs on " + service.standby() + (isBlocked ? " and cannot fail over again. " : ". ");
        if (!isHealthy(primary)) {
            return AlertText.of(runs + primary + " is not healthy yet");
        }
        var why = new Remedy.Explain(Subject.of(service.id()));
        String copy = "First copy the new data from " + service.standby() + " to " + primary;
        return switch (state.comparisons().about(service, primary, step.now()).judge(Strictness.SWITCH)) {
            case DataVerdict.NotChecked _ -> AlertText.of(runs + primary + " works: move traffic back", why, copy
                    + " (data not checked). Then run: " + CommandLine.of(new Remedy.Switch(service.id(), primary)));
            case DataVerdict.CaughtUp _ -> describeCaughtUp();
            case DataVerdict.Behind _ -> AlertText.of(runs + primary + " works, but has not caught up", why,
                    service.replicated().isEmpty() ? copy : "For the state of its replication, run: evenkeel status");
            case DataVerdict.Unknown(var detail) ->
                AlertText.of(runs + primary + " works, but may lack data", why, detail);
        };
    }

    /** Adds up to which time the standby has every write, unless a planned switch has waited for all of them. */
    private AlertText withLastWrite(AlertText text, ServiceStatus status) {
        var completeness = state.comparisons().about(service, service.standby(), step.now()).describeCompleteness();
        if (completeness.isEmpty() || (status.move() != null && status.move().isVerified())) {
            return text;
        }
        return text.plus("When traffic moved: " + completeness.get());
    }

    private AlertText describeCaughtUp() {
        boolean definitionsDiffer = state.comparisons()
                .definitions(service)
                .filter(known -> known.lasting(service).stream().anyMatch(found -> found.index() != null))
                .isPresent();
        String title = service.id() + " runs on " + service.standby() + ". " + service.primary()
                + (definitionsDiffer ? " has the data, but its definitions differ" : " has caught up");
        var lines = new ArrayList<String>();
        // UnreplicatedWrites is a warning with its own delay, so it may arrive only after the operator has failed back.
        if (state.comparisons().countUnreplicated(service) > 0) {
            lines.add("A rewind has saved writes that " + service.standby() + " lacks. Recover them first: "
                    + CommandLine.of(new Remedy.ListUnreplicated(service.id())));
        }
        if (readiness.filter(Readiness::allowsSwitch).isPresent()) {
            return AlertText.of(title, lines, List.of(new Remedy.Switch(service.id(), service.primary())));
        }
        readiness.ifPresent(gates -> lines.add("The gate " + gates.planned().getFirst().gate()
                + " still blocks failback. When it passes, this alert shows the switch command"));
        return AlertText.of(title, lines, List.of());
    }

    /** Pages if the service has long been unable to fail over, although nothing else is wrong. */
    void checkLasting() {
        var alerts = new DataAlerts(step);
        var name = AlertName.SERVICE_UNPROTECTED;
        var blocks = readiness.stream().flatMap(gates -> gates.failover().stream()).toList();
        var first = readiness.flatMap(Readiness::findObstacle);
        if (first.isEmpty()) {
            alerts.resolve(name, service.id(), "No gate blocks a failover of " + service.id()
                    + (blocks.isEmpty() ? "" : ", apart from your approval"));
        } else if (blocks.stream().anyMatch(block -> CHOSEN.contains(block.gate()))) {
            alerts.resolve(name, service.id(), service.id() + " is held or in dry run now, and still cannot fail over");
        } else if (!alerts.works(service.primary()) || !alerts.works(service.standby())) {
            alerts.resolve(name, service.id(),
                    service.id() + " still cannot fail over. See the alert about its cluster");
        } else if (isSyncing()) {
            alerts.suspend(name, service.id(), service.id() + " cannot fail over yet, but its sync is making progress");
        } else if (isHealthy(service.primary()) && isHealthy(service.standby())) {
            alerts.reportAfter(PAGES_AFTER, name, Severity.PAGE, service.id(),
                    AlertText.of(service.id() + " has been unable to fail over for " + PAGES_AFTER.toMinutes() + " min",
                            new Remedy.CheckFailover(service.id()),
                            "The gate " + first.get().gate() + " blocks: " + first.get().detail(),
                            "No user is affected yet. If the active cluster dies, traffic stays there"));
        }
    }

    private boolean isSyncing() {
        var status = requireNonNull(state.services().get(service.id().value()));
        return state.comparisons()
                .replication(service, service.other(status.active()))
                .filter(known -> known.isSyncing(step.now()))
                .isPresent();
    }

    private boolean isHealthy(ClusterId cluster) {
        var known = state.clusters().get(cluster.value());
        return known != null && known.state() == ClusterState.HEALTHY;
    }
}
