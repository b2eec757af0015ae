package io.evenkeel.admin.past;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.notification.Notification;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the notifications of one incident add up to.
 *
 * @param page of the notification that gave the title. It counts up when the incident gets worse
 */
record PastIncident(String id, String title, Alert.Severity severity, int page, List<String> subjects, Instant since,
        @Nullable Instant resolvedAt, @Nullable String acknowledgedBy) {

    /** Whether it only accompanies a drill or a move, which have entries of their own. */
    static boolean isRoutine(Notification sent) {
        return sent.alerts().stream().allMatch(alert -> alert.hasDrill() || AlertName.followsEachMove(alert));
    }

    static PastIncident of(Notification sent) {
        var subjects = sent.alerts().stream().flatMap(alert -> alert.clusterAndService().stream()).distinct().toList();
        // The rest of a title says what happens next, which is wrong by now.
        String title = sent.title().split("\\. ", 2)[0];
        return new PastIncident(sent.incident(), title, sent.severity(), sent.page(), subjects, sent.since(),
                sent.kind() == Notification.Kind.RESOLVED ? sent.at() : null, sent.acknowledgedBy());
    }

    /** Keeps the title of its worst moment. */
    PastIncident followedBy(PastIncident next) {
        var worst = next.severity.compareTo(severity) < 0 || next.page > page ? next : this;
        return new PastIncident(id, worst.title, worst.severity, worst.page,
                Stream.concat(subjects.stream(), next.subjects.stream()).distinct().toList(), since, next.resolvedAt,
                next.acknowledgedBy == null ? acknowledgedBy : next.acknowledgedBy);
    }

    PastEntry toEntry(Uptime.Total during) {
        return new PastEntry(PastEntry.Kind.INCIDENT, title, subjects, since, resolvedAt, acknowledgedBy,
                PastEntry.outage(during), id);
    }
}
