package io.evenkeel.core.notification;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.Titles;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds notifications of {@link Kind#EVENT}, which report alert changes and finished actions to automation. Each has
 * its own incident id, so that none supersedes another in a channel's queue.
 */
final class EventNotifications {

    private EventNotifications() {}

    static Notification of(Alert alert, List<String> channels) {
        return new Notification(Notification.EVENTS + alert.key(), alert.sequence(), Kind.EVENT, alert.severity(),
                channels, alert.labels(), alert.title(), List.of(alert), alert.fires() ? 1 : 0, alert.fires() ? 0 : 1,
                null, List.of(), alert.since(), alert.at());
    }

    /**
     * Creates the notification that reports how an action has ended.
     *
     * @param outcome an outcome that ends its action. Its details are passed as labels
     */
    static Notification of(ActionOutcome outcome, List<String> channels, Instant now) {
        var request = outcome.request();
        return new Notification(Notification.EVENTS + request.id(), outcome.attempt(), Kind.EVENT,
                outcome.status().isEffective() ? Severity.INFO : Severity.WARN, channels, labels(outcome),
                Titles.fit(outcome.status() + ": " + request.command().describe()), List.of(), 0, 0, null, List.of(),
                request.issuedAt(), now);
    }

    private static SortedMap<String, String> labels(ActionOutcome outcome) {
        var request = outcome.request();
        var labels = new TreeMap<String, String>();
        switch (request.command()) {
            case Command.ReplaceInstance replace -> {
                labels.put("action", "replace");
                labels.put(Labels.CLUSTER, replace.node().cluster().value());
                labels.put(Labels.NODE, replace.node().name());
            }
            case Command.FailOver over -> {
                labels.put("action", "failover");
                labels.put(Labels.CLUSTER, over.from().value());
                labels.put(Labels.SERVICE, over.service().value());
            }
            case Command.ClusterTask task -> {
                labels.put("action", task.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'));
                labels.put(Labels.CLUSTER, task.cluster().value());
            }
        }
        labels.put("status", outcome.status().name());
        labels.put("detail", outcome.detail());
        labels.put("reason", request.reason());
        labels.put("request", request.id());
        labels.put("incident", request.incident());
        labels.put("owner", outcome.owner());
        return labels;
    }
}
