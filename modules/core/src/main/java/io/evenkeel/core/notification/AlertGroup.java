package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Alerts that are notified together, as one incident.
 *
 * @param key path of the route, and the labels
 * @param route path of the route
 * @param incident key of the first alert that was sent, with a number behind it if another group has that incident;
 *     null until then
 * @param labels that the alerts have in common
 * @param members the keys of its alerts
 * @param sent by key, the members that were sent, as they were sent last
 * @param openedAt when the first alert came
 * @param last notification; null before the first
 * @param acknowledgedBy null if no person has acknowledged the incident
 */
public record AlertGroup(String key, String route, @Nullable String incident, SortedMap<String, String> labels,
        SortedSet<String> members, SortedMap<String, Sent> sent, Instant openedAt, @Nullable LastNotification last,
        @Nullable String acknowledgedBy) {

    /**
     * The last notification of a group.
     *
     * @param sequence counts up from 1
     * @param worsened how often a worse page has followed
     */
    public record LastNotification(int sequence, Severity severity, Instant at, int worsened) {}

    /**
     * @param command null if the alert had none
     * @param pagedFailure whether it was ever sent as the page of a failed cluster
     */
    public record Sent(Severity severity, String title, @Nullable String command, boolean pagedFailure) {}

    public AlertGroup {
        labels = Collections.unmodifiableSortedMap(labels);
        members = Collections.unmodifiableSortedSet(members);
        sent = Collections.unmodifiableSortedMap(sent);
    }

    static AlertGroup opened(String key, Route route, SortedMap<String, String> labels, Instant now) {
        return new AlertGroup(key, route.path(), null, labels, new TreeSet<>(), new TreeMap<>(), now, null, null);
    }

    /** The incident of a group that is being sent, or was sent. */
    String name() {
        return Objects.requireNonNull(incident, "the group has no incident yet");
    }

    boolean isNotified() {
        return last != null;
    }

    /** The severity of the last notification; the lowest before the first. */
    Severity severity() {
        return last == null ? Severity.INFO : last.severity();
    }

    boolean isAcknowledged() {
        return acknowledgedBy != null;
    }

    boolean has(String alert) {
        return members.contains(alert);
    }

    boolean hasSent(String alert) {
        return sent.containsKey(alert);
    }

    boolean hasPaged(String alert) {
        var before = sent.get(alert);
        return before != null && before.severity() == Severity.PAGE;
    }

    /** Whether the alert was sent last with the title and the command that it has now. */
    boolean hasAdvised(Alert alert) {
        var before = sent.get(alert.key());
        return before != null && withoutShare(before.title()).equals(withoutShare(alert.title()))
                && Objects.equals(before.command(), alert.command());
    }

    /** A share changes every few seconds, and the next step stays the same. */
    private static String withoutShare(String title) {
        return title.replaceAll("[0-9]+ %", "");
    }

    /** Whether the alert says for the first time that its cluster has failed. It may have paged for less before. */
    boolean isFirstFailure(Alert alert) {
        return AlertName.pagesFailure(alert) && !hasPagedFailure(alert);
    }

    private boolean hasPagedFailure(Alert alert) {
        var before = sent.get(alert.key());
        return before != null && before.pagedFailure();
    }

    /** The next page about this alert is news again. */
    AlertGroup withoutPage(String alert) {
        var next = new TreeMap<>(sent);
        next.computeIfPresent(alert,
                (_, before) -> before.severity() == Severity.PAGE
                        ? new Sent(Severity.WARN, before.title(), before.command(), before.pagedFailure())
                        : before);
        return with(members, next);
    }

    AlertGroup with(String alert) {
        var next = new TreeSet<>(members);
        next.add(alert);
        return with(next, sent);
    }

    AlertGroup without(String alert) {
        var nextMembers = new TreeSet<>(members);
        var nextSent = new TreeMap<>(sent);
        nextMembers.remove(alert);
        nextSent.remove(alert);
        return with(nextMembers, nextSent);
    }

    private AlertGroup with(SortedSet<String> nextMembers, SortedMap<String, Sent> nextSent) {
        return new AlertGroup(key, route, incident, labels, nextMembers, nextSent, openedAt, last, acknowledgedBy);
    }

    AlertGroup named(String next) {
        return new AlertGroup(key, route, next, labels, members, sent, openedAt, last, acknowledgedBy);
    }

    AlertGroup acknowledged(String by) {
        return new AlertGroup(key, route, incident, labels, members, sent, openedAt, last, by);
    }

    /** The problem got worse, so the acknowledgement ends. */
    AlertGroup reopened(boolean pages) {
        var next = last == null || !pages
                ? last
                : new LastNotification(last.sequence(), last.severity(), last.at(), last.worsened() + 1);
        return new AlertGroup(key, route, incident, labels, members, sent, openedAt, next, null);
    }

    /** After a notification about these members. Those that are resolved leave the group. */
    AlertGroup notified(List<Alert> firing, List<Alert> resolved, Severity severity, Instant now) {
        var nextMembers = new TreeSet<>(members);
        var nextSent = new TreeMap<>(sent);
        firing.forEach(alert -> nextSent.put(alert.key(), new Sent(alert.severity(), alert.title(), alert.command(),
                AlertName.pagesFailure(alert) || hasPagedFailure(alert))));
        resolved.forEach(alert -> nextMembers.remove(alert.key()));
        nextSent.keySet().retainAll(nextMembers);
        var next = last == null
                ? new LastNotification(1, severity, now, 0)
                : new LastNotification(last.sequence() + 1, severity, now, last.worsened());
        return new AlertGroup(key, route, incident, labels, nextMembers, nextSent, openedAt, next, acknowledgedBy);
    }
}
