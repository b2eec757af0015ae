package io.evenkeel.drills;

import io.evenkeel.admin.ActiveOverrides;
import io.evenkeel.admin.DataAge;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.DrillAlerts;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of what Evenkeel knows about one service.
 *
 * @param active the active cluster; empty if Evenkeel does not know it yet, or traffic is being moved
 * @param clusters both clusters of the service
 * @param alerts the pages and warnings about this service or about the whole fleet. Suppressed alerts are included only
 *     if they report a failure
 * @param stops the holds that may apply to the service
 */
record ServiceSnapshot(DataAge age, Optional<ClusterId> active, List<ClusterRow> clusters, List<Alert> alerts,
        List<OperatorOverride> stops) {

    private static final Set<String> OF_A_DEATH =
            Set.of(AlertName.NODE_DOWN.label(), AlertName.NODE_UNREACHABLE.label(), AlertName.CLUSTER_FAILED.label());

    static ServiceSnapshot read(FleetView fleet, DecisionPolicy.Service service) {
        var names = service.names();
        var alerts = fleet.rankedAlerts()
                .stream()
                .filter(firing -> firing.suppressed() == null || isFailure(firing.alert()))
                .map(FiringAlert::alert)
                .filter(alert -> alert.severity() != Alert.Severity.INFO && !AlertName.warnsOfUnlistedIndices(alert))
                .filter(alert -> Stream.of(Labels.CLUSTER, Labels.SERVICE)
                        .map(alert::label)
                        .allMatch(name -> name.isEmpty() || names.contains(name)))
                .toList();
        var stops = fleet.overrides()
                .of(OperatorOverride.Kind.HOLD)
                .stream()
                .filter(override -> override.subject().equals(Subject.everything())
                        || names.contains(override.subject().withoutNode().toString()))
                .toList();
        return new ServiceSnapshot(fleet.age(),
                fleet.service(service.id()).filter(status -> !status.isSwitching()).map(ServiceStatus::active),
                ClusterRow.list(fleet).stream().filter(row -> names.contains(row.name())).toList(), alerts, stops);
    }

    private static boolean isFailure(Alert alert) {
        return alert.severity() == Alert.Severity.PAGE || OF_A_DEATH.contains(alert.label(Labels.NAME));
    }

    ClusterRow cluster(ClusterId id) {
        return clusters.stream().filter(row -> row.name().equals(id.value())).findFirst().orElseThrow();
    }

    /** Returns why Evenkeel could not react to a failure now. */
    Optional<String> whyUnprotected() {
        return whyOutdated().or(this::whyHeld);
    }

    Optional<String> whyOutdated() {
        return age.isOld()
                ? Optional.of("Evenkeel has no recent data. Run: " + CommandLine.of(new Remedy.Diagnose()))
                : Optional.empty();
    }

    Optional<String> whyHeld() {
        return stops.stream()
                .findFirst()
                .map(override -> override.by() + " has set a "
                        + ActiveOverrides.name(override.kind(), override.subject()) + ": " + override.reason());
    }

    Optional<String> whyUnhealthy() {
        return clusters.stream()
                .filter(row -> !row.isNormal())
                .findFirst()
                .map(row -> row.name() + " is " + row.state() + ", with " + row.nodesUp() + " of " + row.nodes().size()
                        + " nodes up");
    }

    boolean fires(AlertName name) {
        return alerts.stream().anyMatch(alert -> alert.label(Labels.NAME).equals(name.label()));
    }

    Optional<String> incident() {
        return alerts.stream().findFirst().map(alert -> "an alert fires: " + alert.title());
    }

    /**
     * Returns an alert that still fires because of the fault. The alert for unreplicated writes is ignored, because an
     * operator must handle the writes of applications.
     */
    Optional<String> alertOf(DrillRun run) {
        return alerts.stream()
                .filter(alert -> !alert.label(Labels.NAME).equals(AlertName.UNREPLICATED_WRITES.label()))
                .filter(alert -> DrillAlerts.explains(run, alert.severity(), alert.labels()))
                .findFirst()
                .map(Alert::title);
    }

    /** Returns a page, dead node, failed cluster or traffic move that the drill's fault does not explain. */
    Optional<String> realFailure(DrillRun run) {
        if (run.target().scope() == DrillRun.Scope.NODE && !active.equals(Optional.of(run.target().cluster()))) {
            return Optional.of("the traffic of " + run.service() + " is being moved");
        }
        return alerts.stream()
                .filter(ServiceSnapshot::isFailure)
                .filter(alert -> !DrillAlerts.explains(run, alert.severity(), alert.labels()))
                .findFirst()
                .map(alert -> "a real failure has begun: " + alert.title());
    }

    /** Whether Evenkeel has noticed that this target has failed. */
    boolean hasDetected(DrillRun.Target target) {
        var row = cluster(target.cluster());
        return target.node() == null
                ? row.state() == ClusterState.FAILED || !active.equals(Optional.of(target.cluster()))
                : row.nodes()
                        .stream()
                        .noneMatch(node -> node.name().equals(target.node())
                                && (node.state() == NodeState.UP || node.state() == NodeState.SUSPECT));
    }
}
