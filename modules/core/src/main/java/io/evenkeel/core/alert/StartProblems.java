package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.List;

/**
 * Builds the reports of a {@code run} or {@code standalone} process about its start. The progress reports go to the
 * topic {@code problems}, where commands and {@link StartRules} read them. All processes share their key, so that any
 * process which finds the pipeline working ends the start.
 */
public final class StartProblems {
    /** A start pages after this time. It limits how long a start can hide that Evenkeel does not work. */
    public static final Duration LIMIT = Duration.ofMinutes(5);

    /** How often a starting process repeats its progress report. */
    public static final Duration REPEATED_EVERY = Duration.ofSeconds(30);

    /** A progress report expires after this time, because its process may have died. */
    public static final Duration VALID_FOR = REPEATED_EVERY.multipliedBy(3);

    private static final String PART = "start";

    private StartProblems() {}

    /** @param waitsFor what has not happened yet, as a sentence */
    public static ProblemReported starting(String host, String waitsFor) {
        return report(PART, Severity.INFO, "Evenkeel on " + host + " is starting", List.of(waitsFor));
    }

    /** Returns the progress report of a start that has taken longer than {@link #LIMIT}. */
    public static ProblemReported overdue(String host, String waitsFor) {
        return report(PART, Severity.WARN, "Evenkeel on " + host + " has not finished starting", List.of(waitsFor));
    }

    public static ProblemReported started() {
        return ProblemReported.resolved(AlertName.PIPELINE_STALLED, PART, "Evenkeel has started");
    }

    /** Returns the page about a start that has not finished in time. The process sends it directly. */
    public static ProblemReported page(String host, String waitsFor) {
        return report(PART + "/" + host, Severity.PAGE,
                "Evenkeel on " + host + " has not finished starting after " + LIMIT.toMinutes() + " min",
                List.of(waitsFor, "Until it has started, it may not detect failures, send alerts or fail over",
                        "Read its log, and check whether the host is short of CPU or memory"));
    }

    /** Resolves {@link #page}. */
    public static ProblemReported endOfPage(String host) {
        return ProblemReported
                .resolved(AlertName.PIPELINE_STALLED, PART + "/" + host, "Evenkeel on " + host + " has started")
                .withLabel(Labels.PART, PART);
    }

    /** Returns whether the report is one of {@link #starting}, {@link #overdue} and {@link #started}. */
    public static boolean isProgress(ProblemReported report) {
        return report.name() == AlertName.PIPELINE_STALLED && report.source().equals(PART);
    }

    public static boolean isOverdue(ProblemReported progress) {
        return progress.severity() != Severity.INFO;
    }

    /** Returns a progress report as the first line of a command's output. */
    public static String describe(ProblemReported progress) {
        String text = progress.title() + ". " + String.join(". ", progress.lines());
        return isOverdue(progress)
                ? "UNKNOWN: " + text + ". Read its log"
                : "STARTING: " + text + ". Try again in a minute";
    }

    private static ProblemReported report(String source, Severity severity, String title, List<String> lines) {
        return ProblemReported.firing(AlertName.PIPELINE_STALLED, source, severity, title, lines, new Remedy.Diagnose())
                .withLabel(Labels.PART, PART);
    }
}
