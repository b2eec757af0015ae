package io.evenkeel.cli.explain;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.replay.PartitionReader;
import java.util.Comparator;
import java.util.Optional;

/** Finds incidents that were decided on or alerted about. */
public final class KnownIncidents {

    private KnownIncidents() {}

    /** The newest decision. */
    public static Optional<Decision> decided(PartitionReader reader, Topics topics, String incident) {
        return reader.newest(topics.decisions(), 0, incident, Decision.class);
    }

    /** One line from the newest decision, otherwise from the notification, otherwise from the alert. */
    public static Optional<String> described(PartitionReader reader, Topics topics, String incident) {
        return decided(reader, topics, incident)
                .map(found -> found.subject() + ": " + found.verdict() + ", " + found.reason())
                .or(() -> reader.newest(topics.notifications(), 0, incident, Notification.class)
                        .map(Notification::title))
                .or(() -> reader.newest(topics.alerts(), 0, incident, Alert.class).map(Alert::title));
    }

    /**
     * The incident that has decisions. An alert keeps the key of its first symptom, and the cluster may have failed
     * later.
     *
     * @param key of an incident or an alert. An alert that no longer fires is returned as it is
     */
    public static String decidedOn(PartitionReader reader, Topics topics, String key) {
        if (reader.newest(topics.alerts(), 0, key, Alert.class).filter(Alert::fires).isEmpty()) {
            return key;
        }
        var decided = reader.keys(topics.decisions());
        if (decided.contains(key)) {
            return key;
        }
        String subject = key.substring(0, key.lastIndexOf('@') + 1);
        return decided.stream()
                .filter(incident -> incident.startsWith(subject) && incident.compareTo(key) >= 0)
                .max(Comparator.naturalOrder())
                .orElse(key);
    }

    /** The error for an unknown incident. */
    public static String unknown(String incident) {
        return "there is no incident '" + incident + "'. 'evenkeel alerts' lists them in the column INCIDENT";
    }
}
