package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rule 10, for notifications: a page about a cluster or the circuit breaker is sent at once, and every other page once
 * it has lasted for a while. Each is listed in a notification and followed by a resolved one. Sequence numbers of an
 * incident have no gaps. Only silences, silencing holds and alerts of a bigger failure may suppress a page.
 */
final class PageRule extends Rule {

    /** Pages may wait for two minutes, and again when the alert that inhibited them is resolved. */
    private static final int NAMED_WITHIN_TICKS = 600;
    private static final Set<String> AT_ONCE = names(AlertName.CLUSTER_FAILED, AlertName.CLUSTER_OVERLOADED,
            AlertName.CLUSTER_QUORUM_LOST, AlertName.RULE_ERROR, AlertName.CIRCUIT_BREAKER_TRIPPED);
    private static final Set<String> NODES = names(AlertName.NODE_DOWN, AlertName.NODE_UNREACHABLE,
            AlertName.NODE_FLAPPING, AlertName.NODE_UNKNOWN, AlertName.REPLACEMENT_INCOMPLETE);
    private static final Set<String> LOST = names(AlertName.CLUSTER_FAILED, AlertName.CLUSTER_QUORUM_LOST);
    private static final Set<String> EXPLAINED_BY_CLUSTER = names(AlertName.STORM, AlertName.ZONE_IMPAIRED);
    private static final Set<String> EXPLAIN_NODES = names(AlertName.CLUSTER_FAILED, AlertName.CLUSTER_OVERLOADED,
            AlertName.CLUSTER_QUORUM_LOST, AlertName.STORM);

    /** Alerts that a silencing hold suppresses. It never suppresses the alert about a failed cluster. */
    private static final Set<String> PLANNED = names(AlertName.NODE_DOWN, AlertName.NODE_UNREACHABLE,
            AlertName.NODE_FLAPPING, AlertName.NODE_UNKNOWN, AlertName.STORM, AlertName.ZONE_IMPAIRED);

    private final RuleContext context;
    private final Map<String, Firing> firing = new TreeMap<>();
    private final Map<String, Open> open = new HashMap<>();
    /** Silences and silencing holds. */
    private final Map<String, OperatorOverride> silences = new HashMap<>();
    private final List<Alert> fresh = new ArrayList<>();

    /**
     * @param ticks since it could have been listed in a notification; negative once it was
     * @param paged whether it was listed as a page: then it need not be listed again
     */
    private record Firing(Alert alert, int ticks, boolean paged) {
        boolean isPage() {
            return alert.severity() == Severity.PAGE;
        }
    }

    /** An incident with a notification and without a resolved one. */
    private record Open(String incident, int sequence, Severity severity) {}

    PageRule(RuleContext context) {
        super(10, "every page is sent, and so is its end");
        this.context = context;
    }

    private static Set<String> names(AlertName... names) {
        return Stream.of(names).map(AlertName::label).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.Alerted(var alert) -> alerted(alert);
            case PipelineEvent.Notified(var notification) -> notified(notification);
            case PipelineEvent.AlertsUpdated(var input, var at) -> {
                input.ifPresent(this::read);
                fresh.forEach(alert -> sentAtOnce(alert, at));
                fresh.clear();
                if (input.filter(DecisionInput.Ticked.class::isInstance).isPresent()) {
                    ticked(at);
                }
            }
            default -> {
                // Not about notifications.
            }
        }
    }

    private void alerted(Alert alert) {
        if (alert.status() == Alert.Status.RESOLVED) {
            firing.remove(alert.key());
            return;
        }
        var known = firing.get(alert.key());
        boolean paged = known != null && known.paged();
        int ticks = paged ? -1 : known != null && known.alert().severity() == alert.severity() ? known.ticks() : 0;
        firing.put(alert.key(), new Firing(alert, ticks, paged));
        if (alert.severity() == Severity.PAGE && AT_ONCE.contains(alert.label(Labels.NAME))) {
            fresh.add(alert);
        }
    }

    private void read(DecisionInput input) {
        switch (input) {
            case DecisionInput.OverrideSet(var override) when override.kind() == OperatorOverride.Kind.SILENCE
                    || (override instanceof OperatorOverride.Hold hold && hold.silencing()) ->
                silences.put(override.key(), override);
            case DecisionInput.OverrideReleased(var key) -> silences.remove(key);
            default -> {
                // Suppresses no page.
            }
        }
    }

    private void notified(Notification notification) {
        String group = group(notification);
        var known = open.get(group);
        boolean first = notification.kind() == Notification.Kind.FIRING;
        require(first == (known == null), notification.id() + " is " + notification.kind() + ", and open is " + known);
        require(notification.sequence() == (known == null ? 1 : known.sequence() + 1)
                && (known == null || known.incident().equals(notification.incident())),
                notification.id() + " does not follow " + known);
        if (notification.kind() == Notification.Kind.RESOLVED) {
            open.remove(group);
            return;
        }
        open.put(group, new Open(notification.incident(), notification.sequence(), notification.severity()));
        boolean all = notification.firing() > notification.alerts().size();
        firing.replaceAll((key,
                one) -> group(one.alert()).equals(group) && (all || notification.alerts()
                        .stream()
                        .anyMatch(named -> named.key().equals(key) && named.severity() == one.alert().severity()))
                                ? new Firing(one.alert(), -1, one.paged() || one.isPage())
                                : one);
    }

    /** Alerts of a cluster share an incident. So do those of anything else, such as a vantage. */
    private static String group(Alert alert) {
        return alert.label(Labels.CLUSTER).isEmpty() ? subject(alert.key()) : alert.label(Labels.CLUSTER);
    }

    private static String group(Notification notification) {
        return notification.labels().getOrDefault(Labels.CLUSTER, subject(notification.incident()));
    }

    /** If it fails again before the incident has ended, it is the same incident. */
    private static String subject(String key) {
        return IncidentId.parse(key).orElseThrow().subject();
    }

    private void sentAtOnce(Alert alert, Instant at) {
        var one = firing.get(alert.key());
        if (one != null && one.isPage() && !isSilenced(alert, at)) {
            require(isCovered(alert), alert.key() + " pages, and no notification was sent: " + alert.title());
        }
    }

    private void ticked(Instant at) {
        firing.replaceAll((_, one) -> isSilenced(one.alert(), at) || isExplained(one.alert())
                ? new Firing(one.alert(), Math.min(one.ticks(), 0), one.paged())
                : new Firing(one.alert(), one.ticks() < 0 ? one.ticks() : one.ticks() + 1, one.paged()));
        for (var one : firing.values()) {
            if (one.isPage() && !isSilenced(one.alert(), at)) {
                require(isCovered(one.alert()) || !AT_ONCE.contains(one.alert().label(Labels.NAME)),
                        one.alert().key() + " still fires, and its incident is not open");
                require(one.ticks() <= NAMED_WITHIN_TICKS, one.alert().key() + " was not listed in any notification");
            }
        }
        var groups = firing.values().stream().map(one -> group(one.alert())).collect(Collectors.toSet());
        open.forEach((group, incident) -> require(groups.contains(group),
                incident.incident() + " is open, and none of its alerts fires"));
    }

    /** Whether its own incident is open as a page, or one that explains it. */
    private boolean isCovered(Alert alert) {
        var own = open.get(group(alert));
        return (own != null && own.severity() == Severity.PAGE)
                || explanations(alert).stream().anyMatch(one -> open.containsKey(group(one)));
    }

    private boolean isExplained(Alert alert) {
        return !explanations(alert).isEmpty();
    }

    private Collection<Alert> explanations(Alert alert) {
        return firing.values().stream().map(Firing::alert).filter(other -> explains(other, alert)).toList();
    }

    private static boolean explains(Alert source, Alert alert) {
        String name = source.label(Labels.NAME);
        boolean sameCluster = source.label(Labels.CLUSTER).equals(alert.label(Labels.CLUSTER));
        if (EXPLAINED_BY_CLUSTER.contains(alert.label(Labels.NAME))) {
            return sameCluster && LOST.contains(name);
        }
        if (alert.label(Labels.NAME).equals(AlertName.NODE_UNHEALTHY.label())) {
            return sameCluster && name.equals(AlertName.CLUSTER_FAILED.label());
        }
        boolean sameZone = source.label(Labels.ZONE).equals(alert.label(Labels.ZONE));
        return NODES.contains(alert.label(Labels.NAME)) && ((sameCluster && EXPLAIN_NODES.contains(name))
                || (sameZone && name.equals(AlertName.ZONE_IMPAIRED.label())));
    }

    private boolean isSilenced(Alert alert, Instant at) {
        String cluster = alert.label(Labels.CLUSTER);
        return silences.values()
                .stream()
                .filter(silence -> silence.activeAt(at))
                .anyMatch(silence -> silence.kind() == OperatorOverride.Kind.SILENCE
                        ? silence.subject().toString().equals(cluster)
                        : PLANNED.contains(alert.label(Labels.NAME))
                                && (silence.covers(cluster) || isUsedBy(silence.subject().toString(), cluster)));
    }

    private boolean isUsedBy(String service, String cluster) {
        return context.world()
                .services()
                .stream()
                .filter(one -> one.id().value().equals(service))
                .anyMatch(one -> one.primary().id().value().equals(cluster)
                        || one.standby().id().value().equals(cluster));
    }
}
