package io.evenkeel.cli.explain;

import io.evenkeel.cli.TextTable;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** {@code evenkeel why INCIDENT} as text. */
record IncidentReport(PrintWriter out, Instant now) {

    private static final int SHOWN = 12;

    /**
     * Prints the newest decision, the last answers of the gates, and earlier decisions.
     *
     * @param decisions of the incident, oldest first; at least one
     */
    void print(List<Decision> decisions) {
        var newest = decisions.getLast();
        out.println(newest.subject() + ": " + newest.action().label() + " " + newest.verdict() + " since " + newest.at()
                + ", " + ReportTimes.relative(newest.at(), now));
        line("because", newest.reason());
        line("next check",
                newest.nextCheckAt().isAfter(newest.at())
                        ? newest.nextCheckAt() + ", " + ReportTimes.relative(newest.nextCheckAt(), now)
                        : "when something changes");
        line("request", newest.requestId().isEmpty() ? "none" : newest.requestId());
        line("policy", newest.policyRevision());
        line("facts", newest.factAges().isEmpty()
                ? "none known"
                : newest.factAges()
                        .stream()
                        .map(fact -> fact.group().toLowerCase(Locale.ROOT) + " " + ReportTimes.length(fact.age()))
                        .collect(Collectors.joining(", ")));
        decisions.reversed()
                .stream()
                .filter(decision -> !decision.gates().isEmpty())
                .findFirst()
                .ifPresent(decision -> new GateTable(decision.gates()).print(out, now));
        history(decisions);
    }

    private void line(String what, String text) {
        out.println("  %-12s %s".formatted(what, text));
    }

    private void history(List<Decision> decisions) {
        var table = new TextTable("AT", "SUBJECT", "ACTION", "VERDICT", "REASON");
        decisions.subList(Math.max(0, decisions.size() - SHOWN), decisions.size())
                .forEach(decision -> table.row(decision.at().toString(), decision.subject(), decision.action().label(),
                        decision.verdict().name(), decision.reason()));
        out.println();
        table.print(out);
    }
}
