package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.health.event.NodeState;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The alerts about what stops actions: storms, impaired zones, the brake and rule errors. */
final class StopAlerts {

    private static final Set<String> SOON = Set.of(AlertName.STORM.label(), AlertName.ZONE_IMPAIRED.label());

    private final AlertStep step;

    StopAlerts(AlertStep step) {
        this.step = step;
    }

    /**
     * Something stops actions, or no longer does. Its incident is {@code storm/CLUSTER@...}, {@code zone/ZONE@...},
     * {@code policy/HOST@...}, {@code facts/CLUSTER@...}, {@code brake@...} or {@code CLUSTER/rule-error@...}.
     */
    void on(Decision decision) {
        if (decision.verdict() == Decision.Verdict.CLOSED) {
            step.resolve(decision.subject(), decision.reason());
            return;
        }
        String[] parts = decision.incident().substring(0, decision.incident().indexOf('@')).split("/", 2);
        // First, since a cluster may have a name such as "storm".
        switch (decision.subject().endsWith("/rule-error") ? "rule-error" : parts[0]) {
            case "storm" -> raiseSoon(decision, Labels.of(AlertName.STORM, Labels.CLUSTER, parts[1]),
                    AlertTexts.storm(decision, parts[1]));
            case "rights" ->
                raise(decision, Labels.of(AlertName.RIGHTS_MISSING), AlertTexts.rightsMissing(decision, parts[1]));
            case "policy" -> step.report(new Problem(decision.subject(), decision.incident(), Severity.WARN,
                    Labels.of(AlertName.POLICY_DIFFERS), AlertTexts.policyDiffers(decision, parts[1]), decision.at()));
            case "facts" -> step.report(new Problem(decision.subject(), decision.incident(), Severity.WARN,
                    Labels.of(AlertName.FACTS_MISSING, Labels.CLUSTER, parts[1]),
                    AlertTexts.factsMissing(parts[1], decision.reason()), decision.at()));
            case "zone" -> raiseSoon(decision, zoneLabels(parts[1]), AlertTexts.impaired(decision, parts[1]));
            case "brake" -> raise(decision, Labels.of(AlertName.BRAKE_TRIPPED), AlertTexts.braked(decision));
            default -> raise(decision, Labels.of(AlertName.RULE_ERROR, Labels.CLUSTER, parts[0]),
                    AlertTexts.ruleError(parts[0], decision.reason()));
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
                        new AlertText(alert.title(), alert.lines(), alert.command()), alert.since())));
    }

    private void raise(Decision decision, SortedMap<String, String> labels, AlertText text) {
        step.report(new Problem(decision.subject(), decision.incident(), Severity.PAGE, labels, text, decision.at()));
    }

    /** The alert ends when the nodes are back. DECISION still blocks replacements until its cool-down ends. */
    void update(ClusterId cluster, String zone) {
        long failing = failing().filter(node -> node.node().cluster().equals(cluster)).count();
        if (failing < 2) {
            step.resolve(cluster + "/*", "At most one node of " + cluster + " still fails");
        }
        if (!zone.isEmpty()) {
            updateZone(zone);
        }
    }

    /** Within a minute the failure may turn out to be that of one cluster, or not of one. */
    private void updateZone(String zone) {
        String subject = "*/zone/" + zone;
        var open = step.state().open().get(subject);
        if (failing().noneMatch(node -> node.zone().equals(zone))) {
            step.resolve(subject, "The nodes in " + zone + " are back");
        } else if (open != null && step.now().isBefore(open.alert().since().plusSeconds(60))) {
            var alert = open.alert();
            step.report(new Problem(alert.subject(), alert.key(), alert.severity(), zoneLabels(zone),
                    new AlertText(alert.title(), alert.lines(), alert.command()), alert.since()));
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
