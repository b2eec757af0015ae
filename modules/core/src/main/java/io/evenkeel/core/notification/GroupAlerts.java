package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.state.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The alerts of a group as they are now. Those of severity INFO take part only if they were sent as something else
 * before.
 *
 * @param active fire and are not suppressed, the most urgent first
 * @param resolved were sent, and do not fire any more
 * @param neverSent fire, but were suppressed all the time
 * @param sentFiring how many fire and were sent, also if they are suppressed now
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
     * Alerts that were sent, pages, and alerts that have lasted for {@code groupWait}.
     *
     * @param explained until when something else explained alerts, by key. They may end soon too, so they wait from
     *     then on
     */
    List<Alert> due(Table<Instant> explained, Duration groupWait, Instant now) {
        return active.stream().filter(alert -> {
            var ended = explained.get(alert.key());
            var from = alert.since().isAfter(group.openedAt()) ? alert.since() : group.openedAt();
            return group.hasSent(alert.key()) || (ended == null && alert.severity() == Severity.PAGE)
                    || !now.isBefore((ended == null ? from : ended).plus(groupWait));
        }).toList();
    }

    /** Whether the operator should do something else than the last notification said. */
    boolean isNews(Alert alert) {
        if (alert.severity().compareTo(group.severity()) < 0) {
            return true;
        }
        return (alert.severity() == Severity.PAGE && !group.hasPaged(alert.key()))
                || (alert.command() != null && !group.hasAdvised(alert));
    }

    /** Whether the pages are over, but something less urgent has outlasted them by {@code groupWait}. */
    boolean hasOutlastedPages(Duration groupWait, Instant now) {
        var pages = resolved.stream().filter(alert -> group.hasPaged(alert.key())).toList();
        return severity() != Severity.PAGE && !pages.isEmpty()
                && pages.stream().noneMatch(page -> now.isBefore(page.at().plus(groupWait)));
    }

    /** The key of the alert about the cluster itself, which lasts longest. Otherwise that of the most urgent one. */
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

    /** The title of the only alert, or the number of alerts and the title of the most urgent one. */
    String title() {
        var named = active.isEmpty() ? resolved : active;
        String mark = named.stream().allMatch(Alert::hasDrill) ? "Drill: " : "";
        return Alert.fittingTitle(switch (named.size()) {
            case 0 -> "suppressed: " + String.join(" ", group.labels().values());
            case 1 -> mark + named.getFirst().title();
            case 2 -> mark + named.getFirst().title() + ", and 1 more alert";
            default -> mark + named.getFirst().title() + ", and " + (named.size() - 1) + " more alerts";
        });
    }

    Instant since(Instant now) {
        return (active.isEmpty() ? resolved : active).stream()
                .map(Alert::since)
                .min(Comparator.naturalOrder())
                .orElse(now);
    }
}
