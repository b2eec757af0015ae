package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message for operators or their tools, and the channels that must deliver it. Two records with the same incident and
 * sequence are duplicates.
 *
 * @param incident identifies the incident from the first symptom until everything is resolved, even if more alerts join
 * @param sequence the number of the notification within the incident, starting at 1
 * @param page starts at 1, and increases each time the incident gets worse and the person on call must be paged again
 * @param severity the highest severity of the firing alerts or, if none fires, that of the previous notification
 * @param channels the names of the channels that deliver it; may be empty
 * @param title one line of at most 100 characters
 * @param labels the labels that all alerts of the group have in common
 * @param alerts at most {@value #MAX_ALERTS} alerts, firing before resolved, most urgent first
 * @param firing the number of firing alerts, including those omitted from {@code alerts}
 * @param resolved the number of previously sent alerts that are resolved, including those omitted
 * @param acknowledgedBy who has acknowledged the incident, or null
 * @param links the configured links to runbooks and dashboards
 * @param since when the oldest problem began
 * @param at the append time of the record that caused the notification
 * @param host where the commands can be run. It is not published: the process that delivers the notification
 *     {@linkplain #on adds} its own host, because that host is known to be up
 */
public record Notification(String incident, int sequence, int page, Kind kind, Alert.Severity severity,
        List<String> channels, SortedMap<String, String> labels, String title, List<Alert> alerts, int firing,
        int resolved, @Nullable String acknowledgedBy, List<Link> links, Instant since, Instant at,
        @Nullable CommandHost host) {

    /** The incident id of all heartbeats. */
    public static final String HEARTBEATS = "heartbeat";
    /** The prefix of the incident id of each {@link Kind#EVENT}. */
    public static final String EVENTS = "event/";
    public static final int MAX_ALERTS = 20;

    public enum Kind {
        /** The first notification of an incident. */
        FIRING,
        /** Something changed: alerts joined or were resolved, or Evenkeel acted. */
        UPDATED,
        /** Nothing has changed, and the alerts still fire. */
        REMINDER,
        /** An operator has acknowledged the incident. */
        ACKNOWLEDGED,
        /** All alerts of the incident are resolved. */
        RESOLVED,
        /** An operator is testing the channel. Nothing is wrong. */
        TEST,
        /** For automation: one change of an alert, or the end of an action. Routes and silences do not apply. */
        EVENT,
        /** Nothing is wrong. A dead-man's switch raises the alarm when heartbeats stop. */
        HEARTBEAT;

        /** Returns whether this kind is about an incident that operators handle. */
        public boolean isIncident() {
            return this != TEST && this != EVENT && this != HEARTBEAT;
        }
    }

    public Notification {
        if (title.length() > 100 || title.indexOf('\n') >= 0) {
            throw new IllegalArgumentException(
                    "notification title must be one line of at most 100 characters: " + title);
        }
        channels = List.copyOf(channels);
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        alerts = List.copyOf(alerts);
        links = List.copyOf(links);
    }

    /** Creates a notification that names no host. */
    public Notification(String incident, int sequence, int page, Kind kind, Alert.Severity severity,
            List<String> channels, SortedMap<String, String> labels, String title, List<Alert> alerts, int firing,
            int resolved, @Nullable String acknowledgedBy, List<Link> links, Instant since, Instant at) {
        this(incident, sequence, page, kind, severity, channels, labels, title, alerts, firing, resolved,
                acknowledgedBy, links, since, at, null);
    }

    /** Creates a notification of an incident that has not become worse. */
    public Notification(String incident, int sequence, Kind kind, Alert.Severity severity, List<String> channels,
            SortedMap<String, String> labels, String title, List<Alert> alerts, int firing, int resolved,
            @Nullable String acknowledgedBy, List<Link> links, Instant since, Instant at) {
        this(incident, sequence, 1, kind, severity, channels, labels, title, alerts, firing, resolved, acknowledgedBy,
                links, since, at);
    }

    /** Returns this notification with commands that work as pasted on the host. Only incidents have such commands. */
    public Notification on(CommandHost next) {
        return !kind.isIncident()
                ? this
                : new Notification(incident, sequence, page, kind, severity, channels, labels, title,
                        alerts.stream().map(next::adapt).toList(), firing, resolved, acknowledgedBy, links, since, at,
                        next);
    }

    /** Returns an id that stays the same on every redelivery. */
    public String id() {
        return id(incident, sequence);
    }

    public static String id(String incident, int sequence) {
        return incident + "#" + sequence;
    }
}
