package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.event.NodeState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The alerts about what stops actions: storms, impaired zones, the brake, rule errors and missing facts. */
final class StopAlerts {

    private static final Set<String> SOON = Set.of(AlertName.STORM.label(), AlertName.ZONE_IMPAIRED.label());

    private final AlertStep step;

    StopAlerts(AlertStep step) {
        this.step = step;
    }

    /** Something stops actions, or no longer does. */
    void on(Decision decision) {
        if (decision.verdict() == Decision.Verdict.CLOSED) {
            step.resolve(decision.subject(), decision.reason());
            return;
        }
        var stop = Objects.requireNonNull(decision.stop(), "a decision that stops actions must have a cause");
        String scope = stop.scope();
        switch (stop.kind()) {
            case STORM -> raiseSoon(decision, Labels.of(AlertName.STORM, Labels.CLUSTER, scope),
                    AlertTexts.storm(stop,
                            failing().map(KnownNode::node)
                                    .filter(node -> node.cluster().value().equals(scope))
                                    .map(NodeId::name)
                                    .toList()));
            case ZONE -> raiseSoon(decision, zoneLabels(scope), AlertTexts.impaired(decision, stop));
            case BRAKE ->
                raise(decision, Severity.PAGE, Labels.of(AlertName.BRAKE_TRIPPED), AlertTexts.braked(decision, stop));
            case RULE_ERROR -> raise(decision, Severity.PAGE, Labels.of(AlertName.RULE_ERROR, Labels.CLUSTER, scope),
                    AlertTexts.ruleError(scope, stop.finding()));
            case FACTS_MISSING ->
                raise(decision, Severity.WARN, Labels.of(AlertName.FACTS_MISSING, Labels.CLUSTER, scope),
                        AlertTexts.factsMissing(scope, stop.finding()));
        }
    }

    private void raiseSoon(Decision decision, SortedMap<String, String> labels, AlertText text) {
        var open = step.state().open().get(decision.subject());
        var since = open == null ? decision.at() : open.alert().since();
        step.report(new Problem(decision.subject(), decision.incident(), step.pageUnlessExplained(since), labels, text,
                since));
    }

    /** Nothing greater explains these storms and impaired zones. */
    void onTick() {
        step.state()
                .open()
                .values()
                .stream()
                .map(OpenAlert::alert)
                .filter(alert -> SOON.contains(alert.label(Labels.NAME)) && alert.severity() == Severity.INFO)
                .filter(alert -> step.pageUnlessExplained(alert.since()) == Severity.PAGE)
                .forEach(alert -> step.report(new Problem(alert.subject(), alert.key(), Severity.PAGE, alert.labels(),
                        AlertText.of(alert), alert.since())));
    }

    private void raise(Decision decision, Severity severity, SortedMap<String, String> labels, AlertText text) {
        step.report(new Problem(decision.subject(), decision.incident(), severity, labels, text, decision.at()));
    }

    /** The alert ends when the nodes are back. DECISION still blocks replacements until its cool-down ends. */
    void update(ClusterId cluster, String zone) {
        long failing = failing().filter(node -> node.node().cluster().equals(cluster)).count();
        if (failing < 2) {
            step.resolve(StopCause.Kind.STORM.subject(cluster.value()),
                    "At most one node of " + cluster + " still fails");
        }
        if (!zone.isEmpty()) {
            updateZone(zone);
        }
    }

    /** Within a minute the failure may turn out to be that of one cluster, or not of one. */
    private void updateZone(String zone) {
        String subject = StopCause.Kind.ZONE.subject(zone);
        var open = step.state().open().get(subject);
        if (failing().noneMatch(node -> node.zone().equals(zone))) {
            step.resolve(subject, "The nodes in " + zone + " are back");
        } else if (open != null && step.now().isBefore(open.alert().since().plusSeconds(60))) {
            var alert = open.alert();
            step.report(new Problem(alert.subject(), alert.key(), alert.severity(), zoneLabels(zone),
                    AlertText.of(alert), alert.since()));
        }
    }

    private Stream<KnownNode> failing() {
        return step.state().nodes().rows().values().stream().filter(node -> node.state() != NodeState.RECOVERING);
    }

    /** If all failing nodes are of one cluster, its own failure may explain that of the zone. So it has its label. */
    private SortedMap<String, String> zoneLabels(String zone) {
        List<String> clusters = failing().filter(node -> node.zone().equals(zone))
                .map(node -> node.node().cluster().value())
                .distinct()
                .toList();
        return Labels.of(AlertName.ZONE_IMPAIRED, Labels.ZONE, zone, Labels.CLUSTER,
                clusters.size() == 1 ? clusters.getFirst() : "");
    }
}
