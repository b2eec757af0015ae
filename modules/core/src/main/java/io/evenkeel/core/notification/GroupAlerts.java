package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.Titles;
import io.evenkeel.core.state.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The current alerts of a group, classified by whether they are sent. An INFO alert is included only if it was sent
 * earlier with a higher severity.
 *
 * @param active the firing alerts that are not suppressed, most urgent first
 * @param resolved the alerts that were sent and no longer fire
 * @param neverSent the firing alerts that have always been suppressed
 * @param sentFiring the number of firing alerts that were sent, even if they are suppressed now
 */
record GroupAlerts(AlertGroup group, List<Alert> active, List<Alert> resolved, List<Alert> neverSent, int sentFiring) {

    static GroupAlerts of(AlertGroup group, NotificationState state, Suppression suppression) {
        var active = new ArrayList<Alert>();
        var resolved = new ArrayList<Alert>();
        var neverSent = new ArrayList<Alert>();
        int sentFiring = 0;
        for (var key : group.members()) {
            var alert = state.alerts().get(key);
            if (alert == null) {
                continue;
            }
            if (!alert.fires()) {
                resolved.add(alert);
                continue;
            }
            sentFiring += group.hasSent(key) ? 1 : 0;
            boolean isHidden =
                    suppression.suppresses(alert) || (alert.severity() == Severity.INFO && !group.hasSent(key));
            if (!isHidden) {
                active.add(alert);
            } else if (!group.hasSent(key)) {
                neverSent.add(alert);
            }
        }
        active.sort(Alert.MOST_URGENT_FIRST);
        resolved.sort(Alert.MOST_URGENT_FIRST);
        return new GroupAlerts(group, active, resolved, neverSent, sentFiring);
    }

    GroupAlerts with(AlertGroup next) {
        return new GroupAlerts(next, active, resolved, neverSent, sentFiring);
    }

    Severity severity() {
        return active.isEmpty() ? Severity.INFO : active.getFirst().severity();
    }

    /**
     * Returns the alerts that are ready to be sent: those sent before, pages, and those that have lasted for
     * {@code groupWait}.
     *
     * @param explained when each alert stopped being suppressed, by key. Such an alert may be resolved soon too, so its
     *     wait restarts at that time
     */
    List<Alert> due(Table<Instant> explained, Duration groupWait, Instant now) {
        return active.stream().filter(alert -> {
            var ended = explained.get(alert.key());
            var from = alert.since().isAfter(group.openedAt()) ? alert.since() : group.openedAt();
            return group.hasSent(alert.key()) || (ended == null && alert.severity() == Severity.PAGE)
                    || !now.isBefore((ended == null ? from : ended).plus(groupWait));
        }).toList();
    }

    /**
     * Returns whether the alert deserves a new notification: it raises the severity of its group, pages for the first
     * time, or suggests a next step that was not sent yet.
     */
    boolean isNews(Alert alert) {
        if (alert.severity().compareTo(group.severity()) < 0) {
            return true;
        }
        return (alert.severity() == Severity.PAGE && !group.hasPaged(alert.key()))
                || (alert.command() != null && !group.hasAdvised(alert));
    }

    /**
     * Returns whether all pages are resolved, but a less urgent alert has outlasted them by {@code groupWait}. The
     * alert about a service on its standby does not wait, because it never ends by itself.
     */
    boolean hasOutlastedPages(Duration groupWait, Instant now) {
        var pages = resolved.stream().filter(alert -> group.hasPaged(alert.key())).toList();
        boolean isLasting = active.stream().anyMatch(AlertName::isServiceUnprotected);
        return severity() != Severity.PAGE && !pages.isEmpty()
                && (isLasting || pages.stream().noneMatch(page -> now.isBefore(page.at().plus(groupWait))));
    }

    /**
     * Returns the alert key to use as the incident id. It prefers the alert about the cluster itself, which lasts
     * longest, and otherwise takes the most urgent alert.
     */
    String incident() {
        return active.stream()
                .filter(alert -> alert.subject().equals(alert.label(Labels.CLUSTER)))
                .findFirst()
                .orElse(active.getFirst())
                .key();
    }

    List<Alert> shown() {
        return Stream.concat(active.stream(), resolved.stream()).limit(Notification.MAX_ALERTS).toList();
    }

    /** Returns the title of the most urgent alert, followed by the number of further alerts if there is room for it. */
    String title() {
        var named = active.isEmpty() ? resolved : active;
        if (named.isEmpty()) {
            return Titles.fit("suppressed: " + String.join(" ", group.labels().values()));
        }
        String title = (named.stream().allMatch(Alert::hasDrill) ? "Drill: " : "") + named.getFirst().title();
        String more = switch (named.size()) {
            case 1 -> "";
            case 2 -> ", and 1 more alert";
            default -> ", and " + (named.size() - 1) + " more alerts";
        };
        return title.length() + more.length() <= Titles.MAX ? title + more : Titles.fit(title);
    }

    Instant since(Instant now) {
        return (active.isEmpty() ? resolved : active).stream()
                .map(Alert::since)
                .min(Comparator.naturalOrder())
                .orElse(now);
    }
}
