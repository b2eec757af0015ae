package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.event.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Maintains the alerts about conditions that stop actions: storms, impaired zones, the circuit breaker, rule errors and
 * missing facts.
 */
final class StopAlerts {

    private static final Set<String> SOON = Set.of(AlertName.STORM.label(), AlertName.ZONE_IMPAIRED.label());

    private final AlertStep step;

    StopAlerts(AlertStep step) {
        this.step = step;
    }

    /** Handles the start or the end of a condition that stops actions. */
    void on(Stop stop) {
        if (stop.status() == Stop.Status.ENDED) {
            step.resolve(stop.subject(), stop.reason());
            return;
        }
        var cause = stop.cause();
        String scope = cause.scope();
        switch (cause.kind()) {
            case STORM -> raiseSoon(stop, Labels.of(AlertName.STORM, Labels.CLUSTER, scope),
                    AlertTexts.storm(cause,
                            failing().map(KnownNode::node)
                                    .filter(node -> node.cluster().value().equals(scope))
                                    .map(NodeId::name)
                                    .toList()));
            case ZONE -> raiseSoon(stop, zoneLabels(scope), AlertTexts.impaired(stop.incident(), cause));
            case CIRCUIT_BREAKER -> raise(stop, Severity.PAGE, Labels.of(AlertName.CIRCUIT_BREAKER_TRIPPED),
                    AlertTexts.circuitBreakerTripped(stop.incident(), cause));
            case RULE_ERROR -> raise(stop, Severity.PAGE, Labels.of(AlertName.RULE_ERROR, Labels.CLUSTER, scope),
                    AlertTexts.ruleError(scope, cause.finding()));
            case FACTS_MISSING -> raise(stop, Severity.WARN, Labels.of(AlertName.FACTS_MISSING, Labels.CLUSTER, scope),
                    AlertTexts.factsMissing(scope, cause.finding()));
        }
    }

    private void raiseSoon(Stop stop, SortedMap<String, String> labels, AlertText text) {
        var open = step.state().open().get(stop.subject());
        var since = open == null ? stop.at() : open.alert().since();
        step.report(new Problem(stop.subject(), stop.incident(), severity(labels, since), labels, text, since));
    }

    /**
     * Returns the severity of a storm or zone alert. It stays INFO if all failing nodes still respond, because they are
     * not lost and their own alerts say what is wrong.
     */
    private Severity severity(Map<String, String> labels, Instant since) {
        String zone = labels.get(Labels.ZONE);
        var nodes = failing().filter(node -> zone == null
                ? node.node().cluster().value().equals(labels.get(Labels.CLUSTER))
                : node.zone().equals(zone)).toList();
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.symptom() != null)
                ? Severity.INFO
                : step.pageUnlessExplained(since);
    }

    /**
     * Escalates the alerts about storms and impaired zones to pages, after the delay in which a cluster failure could
     * have explained them.
     */
    void onTick() {
        step.state()
                .open()
                .values()
                .stream()
                .map(OpenAlert::alert)
                .filter(alert -> SOON.contains(alert.label(Labels.NAME)) && alert.severity() == Severity.INFO)
                .filter(alert -> severity(alert.labels(), alert.since()) == Severity.PAGE)
                .forEach(alert -> step.report(new Problem(alert.subject(), alert.key(), Severity.PAGE, alert.labels(),
                        AlertText.of(alert), alert.since())));
    }

    private void raise(Stop stop, Severity severity, SortedMap<String, String> labels, AlertText text) {
        step.report(new Problem(stop.subject(), stop.incident(), severity, labels, text, stop.at()));
    }

    /**
     * Resolves the storm and zone alerts when at most one node still fails, because that node has its own alert. The
     * DECISION application keeps blocking replacements until its cool-down ends.
     */
    void update(ClusterId cluster, String zone) {
        long failing = failing().filter(node -> node.node().cluster().equals(cluster)).count();
        if (failing < 2) {
            step.resolve(StopCause.Kind.STORM.subject(cluster.value()),
                    "At most one node of " + cluster + " still fails");
        }
        if (!zone.equals(NodeTarget.UNKNOWN_ZONE)) {
            updateZone(zone);
        }
    }

    /**
     * Resolves the alert about an impaired zone if at most one of its nodes still fails. Otherwise updates its cluster
     * label, but only during the first minute, while it becomes clear whether several clusters are affected.
     */
    private void updateZone(String zone) {
        String subject = StopCause.Kind.ZONE.subject(zone);
        var open = step.state().open().get(subject);
        if (failing().filter(node -> node.zone().equals(zone)).count() < 2) {
            step.resolve(subject, "At most one node in " + zone + " still fails");
        } else if (open != null && step.now().isBefore(open.alert().since().plusSeconds(60))) {
            var alert = open.alert();
            step.report(new Problem(alert.subject(), alert.key(), alert.severity(), zoneLabels(zone),
                    AlertText.of(alert), alert.since()));
        }
    }

    private Stream<KnownNode> failing() {
        return step.state().nodes().rows().values().stream().filter(node -> node.state() != NodeState.RECOVERING);
    }

    /**
     * Adds the cluster label if all failing nodes belong to one cluster, whose failure may then explain the zone alert.
     */
    private SortedMap<String, String> zoneLabels(String zone) {
        List<String> clusters = failing().filter(node -> node.zone().equals(zone))
                .map(node -> node.node().cluster().value())
                .distinct()
                .toList();
        return Labels.of(AlertName.ZONE_IMPAIRED, Labels.ZONE, zone, Labels.CLUSTER,
                clusters.size() == 1 ? clusters.getFirst() : "");
    }
}
