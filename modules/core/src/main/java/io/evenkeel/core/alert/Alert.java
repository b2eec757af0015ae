package io.evenkeel.core.alert;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of an alert: an immutable snapshot of a problem that an operator should know about. {@link AlertRules}
 * publishes a new version whenever the severity, labels or text change, and a last version when the alert is resolved.
 *
 * @param key identifies the alert from the first symptom until it is resolved. Two records with the same key and
 *     sequence are duplicates
 * @param sequence the version number, which starts at 1 for each key
 * @param subject {@code cluster/node}, a cluster or a service
 * @param labels the values that routes, silences and inhibition match on; see {@link Labels}
 * @param title what is broken, in one line of at most 100 characters (the limit of SNS for a subject)
 * @param lines the details, newest first: what Evenkeel is doing or why it does nothing, then what was observed
 * @param command the command that the operator should run next, or null if there is none
 * @param since when the problem began
 * @param at append time of the record that caused this version
 */
public record Alert(String key, int sequence, Status status, Severity severity, String subject,
        SortedMap<String, String> labels, String title, List<String> lines, @Nullable String command, Instant since,
        Instant at) {

    /** Orders alerts by severity, pages first, then by their impact on users, and then by age, oldest first. */
    public static final Comparator<Alert> MOST_URGENT_FIRST = Comparator.comparing(Alert::severity)
            .thenComparing(Impact::of)
            .thenComparing(Alert::since)
            .thenComparing(Alert::key);

    /** Whether the problem still exists. */
    public enum Status {
        FIRING, RESOLVED
    }

    /** How urgently an operator must react, most urgent first. */
    public enum Severity {
        /** Wakes the person on call. */
        PAGE, WARN, INFO;

        /** Returns the name used in the configuration: {@code page}, {@code warn} or {@code info}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Alert {
        if (title.length() > Titles.MAX || title.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("alert title must be one line of at most 100 characters: " + title);
        }
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        lines = List.copyOf(lines);
    }

    /** Returns the command to run next. If the alert has none, returns the command that explains the incident. */
    public String nextCommand() {
        return command == null ? CommandLine.of(explanation()) : command;
    }

    public Remedy explanation() {
        return new Remedy.ExplainIncident(key);
    }

    /**
     * Returns the path of the runbook, which is valid in a checkout, in an installation and on the port of
     * {@code serve}.
     */
    public String runbook() {
        return "docs/operate/alerts.md#" + label(Labels.NAME).toLowerCase(Locale.ROOT);
    }

    public boolean fires() {
        return status == Status.FIRING;
    }

    /** Returns the values of the cluster and service labels, omitting any that the alert does not have. */
    public List<String> clusterAndService() {
        return Stream.of(Labels.CLUSTER, Labels.SERVICE).map(this::label).filter(name -> !name.isEmpty()).toList();
    }

    /** Returns whether a running drill explains this alert. */
    public boolean hasDrill() {
        return labels.containsKey(Labels.DRILL);
    }

    public Alert withLabel(String label, String value) {
        var more = new TreeMap<>(labels);
        more.put(label, value);
        return new Alert(key, sequence, status, severity, subject, more, title, lines, command, since, at);
    }

    /**
     * Returns the value of a label, including the derived ones, or an empty string if the alert does not have it.
     */
    public String label(String name) {
        return switch (name) {
            case Labels.SEVERITY -> severity.label();
            case Labels.SUBJECT -> subject;
            default -> labels.getOrDefault(name, "");
        };
    }
}
