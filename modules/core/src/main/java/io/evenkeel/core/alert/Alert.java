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
 * Something that an operator should know.
 *
 * @param key the same from the first symptom until the alert is resolved; a repeat of key and sequence is the same
 *     alert
 * @param sequence counts up per key from 1
 * @param subject {@code cluster/node}, cluster or service
 * @param labels what routes, silences and inhibition match, see {@link Labels}
 * @param title what is broken, in one line of at most 100 characters (the limit of SNS for a subject)
 * @param lines newest first: what Evenkeel does about it or why it does nothing, then what was seen
 * @param command to type next; null if there is none
 * @param since when the problem began
 * @param at append time of the record that caused this alert
 */
public record Alert(String key, int sequence, Status status, Severity severity, String subject,
        SortedMap<String, String> labels, String title, List<String> lines, @Nullable String command, Instant since,
        Instant at) {

    /** Pages first, then the oldest first. */
    public static final Comparator<Alert> MOST_URGENT_FIRST =
            Comparator.comparing(Alert::severity).thenComparing(Alert::since).thenComparing(Alert::key);

    private static final int MAX_TITLE = 100;

    public enum Status {
        FIRING, RESOLVED
    }

    public enum Severity {
        /** Wake the person on call. */
        PAGE, WARN, INFO;

        /** As in the configuration: {@code page}, {@code warn}, {@code info}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Alert {
        if (title.length() > MAX_TITLE || title.indexOf('\n') >= 0) {
            throw new IllegalArgumentException("alert title must be one line of at most 100 characters: " + title);
        }
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        lines = List.copyOf(lines);
    }

    /** Makes a text fit as a title: one line, and cut if it is too long. */
    public static String fittingTitle(String text) {
        String line = text.replace('\n', ' ').replace('\r', ' ');
        return line.length() <= MAX_TITLE ? line : line.substring(0, MAX_TITLE - 3) + "...";
    }

    /** What to type next. Each alert has an explanation, even if it names no command. */
    public String nextCommand() {
        return command == null ? CommandLine.of(explanation()) : command;
    }

    public Remedy explanation() {
        return new Remedy.ExplainIncident(key);
    }

    /** Its path in a checkout, in an installation, and on the port of {@code serve}. */
    public String runbook() {
        return "docs/operate/alerts.md#" + label(Labels.NAME).toLowerCase(Locale.ROOT);
    }

    public boolean fires() {
        return status == Status.FIRING;
    }

    /** The names of its cluster and of its service, as far as it has these labels. */
    public List<String> clusterAndService() {
        return Stream.of(Labels.CLUSTER, Labels.SERVICE).map(this::label).filter(name -> !name.isEmpty()).toList();
    }

    /** Whether a running drill explains it. */
    public boolean hasDrill() {
        return labels.containsKey(Labels.DRILL);
    }

    public Alert withLabel(String label, String value) {
        var more = new TreeMap<>(labels);
        more.put(label, value);
        return new Alert(key, sequence, status, severity, subject, more, title, lines, command, since, at);
    }

    /** The value of a label, {@link Labels#SEVERITY} included; empty if the alert does not have it. */
    public String label(String name) {
        return name.equals(Labels.SEVERITY) ? severity.label() : labels.getOrDefault(name, "");
    }
}
