package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message for operators or their tools, and the channels that send it. A repeat of incident and sequence is the same
 * notification.
 *
 * @param incident the same from the first symptom until everything is resolved, also if more alerts join
 * @param sequence counts up per incident from 1
 * @param page counts up from 1 each time the incident gets worse and a person must be called again
 * @param severity the highest of the alerts that fire; if none does, that of the last notification
 * @param channels names of the channels that send it; may be empty
 * @param title one line of at most 100 characters
 * @param labels that all alerts of the group have in common
 * @param alerts at most {@value #MAX_ALERTS}, firing before resolved, the most urgent first
 * @param firing number of alerts that fire, also those that {@code alerts} leaves out
 * @param resolved number of alerts that were sent before and are resolved, also those left out
 * @param acknowledgedBy null if no person has acknowledged it
 * @param links to runbooks and dashboards, as the configuration says
 * @param since when the oldest problem began
 * @param at append time of the record that caused it
 */
public record Notification(String incident, int sequence, int page, Kind kind, Alert.Severity severity,
        List<String> channels, SortedMap<String, String> labels, String title, List<Alert> alerts, int firing,
        int resolved, @Nullable String acknowledgedBy, List<Link> links, Instant since, Instant at) {

    /** The incident of all heartbeats. */
    public static final String HEARTBEATS = "heartbeat";
    /** The incident of each {@link Kind#EVENT} begins with this. */
    public static final String EVENTS = "event/";
    public static final int MAX_ALERTS = 20;

    public enum Kind {
        /** The first of an incident. */
        FIRING,
        /** Something changed: alerts joined or were resolved, or Evenkeel acted. */
        UPDATED,
        /** Nothing changed, and it still fires. */
        REMINDER,
        /** A person has taken it. */
        ACKNOWLEDGED,
        /** All alerts of the incident are resolved. */
        RESOLVED,
        /** Nothing is wrong: a person tests the channel. */
        TEST,
        /** For programs: one change of an alert, or the end of an action. Routes and silences do not apply. */
        EVENT,
        /** Nothing is wrong. A dead-man's switch raises the alarm when heartbeats stop. */
        HEARTBEAT;

        /** Whether it is about an incident that operators handle. */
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

    /** Of an incident that has not become worse. */
    public Notification(String incident, int sequence, Kind kind, Alert.Severity severity, List<String> channels,
            SortedMap<String, String> labels, String title, List<Alert> alerts, int firing, int resolved,
            @Nullable String acknowledgedBy, List<Link> links, Instant since, Instant at) {
        this(incident, sequence, 1, kind, severity, channels, labels, title, alerts, firing, resolved, acknowledgedBy,
                links, since, at);
    }

    /** The same on every redelivery. */
    public String id() {
        return id(incident, sequence);
    }

    public static String id(String incident, int sequence) {
        return incident + "#" + sequence;
    }
}
