package io.evenkeel.admin.past;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.notification.Notification;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The summary of all notifications about one incident.
 *
 * @param first the most urgent alert of the first notification
 * @param worst the first alert with the highest severity. A page about a failed cluster ranks above other pages
 * @param last the most urgent alert of the latest notification
 */
record PastIncident(String id, Headline first, Headline worst, Headline last, List<String> subjects, Instant since,
        @Nullable Instant resolvedAt, @Nullable String acknowledgedBy) {

    private static final Comparator<Headline> WORST_FIRST =
            Comparator.comparing(Headline::severity).thenComparing(Headline::isFailure, Comparator.reverseOrder());

    /**
     * The short form of an alert, which describes a past incident.
     *
     * @param key the key of the alert
     */
    record Headline(String key, String text, Alert.Severity severity, boolean isFailure) {
        static Headline of(Alert alert) {
            // Keep only the first sentence of the alert's title. The rest says what happens next, which is outdated for
            // a past incident.
            return new Headline(alert.key(), alert.title().split("\\. ", 2)[0], alert.severity(),
                    AlertName.pagesFailure(alert));
        }
    }

    /** Returns whether the notification only accompanies a drill or a traffic move, which have their own entries. */
    static boolean isRoutine(Notification sent) {
        return sent.alerts().stream().allMatch(alert -> alert.hasDrill() || AlertName.followsEachMove(alert));
    }

    /**
     * Summarizes an incident from a single notification.
     *
     * @param sent a notification with at least one alert
     */
    static PastIncident of(Notification sent) {
        var subjects = sent.alerts().stream().flatMap(alert -> alert.clusterAndService().stream()).distinct().toList();
        var headlines = sent.alerts().stream().map(Headline::of).toList();
        return new PastIncident(sent.incident(), headlines.getFirst(), Collections.min(headlines, WORST_FIRST),
                headlines.getFirst(), subjects, sent.since(),
                sent.kind() == Notification.Kind.RESOLVED ? sent.at() : null, sent.acknowledgedBy());
    }

    PastIncident followedBy(PastIncident next) {
        return new PastIncident(id, first, Collections.min(List.of(worst, next.worst), WORST_FIRST), next.last,
                Stream.concat(subjects.stream(), next.subjects.stream()).distinct().toList(), since, next.resolvedAt,
                next.acknowledgedBy == null ? acknowledgedBy : next.acknowledgedBy);
    }

    /**
     * The entry starts at the time of the first alert, so its title names that alert as well as the worst one. After an
     * outage, it also says what has followed.
     */
    PastEntry toEntry(Uptime.Total during) {
        String title = first.key().equals(worst.key()) ? worst.text() : first.text() + ", then " + worst.text();
        if (worst.isFailure() && !last.isFailure()) {
            title += ". Later: " + last.text();
        }
        return new PastEntry(PastEntry.Kind.INCIDENT, title, subjects, since, resolvedAt, acknowledgedBy,
                PastEntry.outage(during), id);
    }
}
