package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert.Severity;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Alerts that are notified together, as one incident.
 *
 * @param key path of the route, and the labels
 * @param route path of the route
 * @param incident key of the first alert that was sent, with a number behind it if another group has that incident;
 *     empty until then
 * @param labels that the alerts have in common
 * @param members key of each alert, with its severity, title and command as they were sent last; empty if it never was
 * @param openedAt when the first alert came
 * @param last notification
 * @param acknowledgedBy empty if no person has acknowledged the incident
 */
public record AlertGroup(String key, String route, String incident, SortedMap<String, String> labels,
        SortedMap<String, String> members, Instant openedAt, LastNotification last, String acknowledgedBy) {

    /**
     * The last notification of a group.
     *
     * @param sequence 0: there was none yet
     * @param worsened how often a worse page has followed
     */
    public record LastNotification(int sequence, Severity severity, Instant at, int worsened) {
        static final LastNotification NONE = new LastNotification(0, Severity.INFO, Instant.EPOCH, 0);
    }

    public AlertGroup {
        labels = Collections.unmodifiableSortedMap(labels);
        members = Collections.unmodifiableSortedMap(members);
    }

    static AlertGroup opened(String key, Route route, SortedMap<String, String> labels, Instant now) {
        return new AlertGroup(key, route.path(), "", labels, new TreeMap<>(), now, LastNotification.NONE, "");
    }

    boolean isNotified() {
        return last.sequence() > 0;
    }

    boolean isAcknowledged() {
        return !acknowledgedBy.isEmpty();
    }

    boolean has(String alert) {
        return members.containsKey(alert);
    }

    boolean hasSent(String alert) {
        return !members.getOrDefault(alert, "").isEmpty();
    }

    boolean hasPaged(String alert) {
        return members.getOrDefault(alert, "").startsWith(Severity.PAGE.name());
    }

    /** The next page about this alert is news again. */
    AlertGroup withoutPage(String alert) {
        var next = new TreeMap<>(members);
        next.computeIfPresent(alert, (_, sent) -> sent.replaceFirst("^" + Severity.PAGE, Severity.WARN.name()));
        return with(next);
    }

    AlertGroup with(String alert) {
        var next = new TreeMap<>(members);
        next.putIfAbsent(alert, "");
        return with(next);
    }

    AlertGroup without(String alert) {
        var next = new TreeMap<>(members);
        next.remove(alert);
        return with(next);
    }

    private AlertGroup with(SortedMap<String, String> next) {
        return new AlertGroup(key, route, incident, labels, next, openedAt, last, acknowledgedBy);
    }

    AlertGroup named(String next) {
        return new AlertGroup(key, route, next, labels, members, openedAt, last, acknowledgedBy);
    }

    AlertGroup acknowledged(String by) {
        return new AlertGroup(key, route, incident, labels, members, openedAt, last, by);
    }

    /** The problem got worse, so the acknowledgement ends. */
    AlertGroup reopened(boolean pages) {
        return new AlertGroup(key, route, incident, labels, members, openedAt,
                new LastNotification(last.sequence(), last.severity(), last.at(), last.worsened() + (pages ? 1 : 0)),
                "");
    }

    AlertGroup notified(SortedMap<String, String> sent, Severity severity, Instant now) {
        return new AlertGroup(key, route, incident, labels, sent, openedAt,
                new LastNotification(last.sequence() + 1, severity, now, last.worsened()), acknowledgedBy);
    }
}
