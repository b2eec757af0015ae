package io.evenkeel.cli.explain;

import io.evenkeel.admin.past.Approval;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.text.Printable;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text output of {@code evenkeel why INCIDENT}. */
record IncidentReport(PrintWriter out, Instant now) {

    private static final int SHOWN = 12;

    /**
     * Prints the latest decision, the approvals, the latest gate results, and the earlier decisions.
     *
     * @param decisions the decisions of the incident, oldest first; must not be empty
     */
    void print(List<Decision> decisions, List<Approval> approvals) {
        var newest = decisions.getLast();
        out.println(newest.subject() + ": " + newest.label() + " " + newest.result() + " since " + newest.at() + ", "
                + ReportTimes.relative(newest.at(), now));
        line("because", newest.reason());
        if (newest instanceof ActionVerdict verdict && verdict.verdict() == Verdict.WAIT
                && !verdict.isDecidedBy(GateName.APPROVAL)
                && verdict.gates().stream().anyMatch(gate -> gate.gate() == GateName.APPROVAL && !gate.isYes())) {
            line("and", "a person must approve it");
        }
        switch (newest) {
            case ActionVerdict verdict -> details(verdict);
            case OperationProgress progress -> line("request", progress.requestId());
            case Stop stop -> line("finding", stop.cause().finding());
        }
        line("policy", newest.policyRevision());
        approvals.forEach(approval -> line("approval", approval.at() + ", " + Printable.line(approval.text())));
        decisions.reversed()
                .stream()
                .flatMap(decision -> decision instanceof ActionVerdict verdict
                        ? Stream.of(verdict.gates())
                        : Stream.empty())
                .filter(gates -> !gates.isEmpty())
                .findFirst()
                .ifPresent(gates -> new GateTable(gates).print(out, now));
        history(decisions);
    }

    private void details(ActionVerdict verdict) {
        var next = verdict.nextCheckAt();
        line("next check", next == null ? "when something changes" : next + ", " + ReportTimes.relative(next, now));
        line("request", Objects.requireNonNullElse(verdict.requestId(), "none"));
        line("facts", verdict.factAges().isEmpty()
                ? "none known"
                : verdict.factAges()
                        .stream()
                        .map(fact -> fact.group().toLowerCase(Locale.ROOT) + " " + ReportTimes.length(fact.age()))
                        .collect(Collectors.joining(", ")));
    }

    private void line(String what, String text) {
        out.println("  %-12s %s".formatted(what, text));
    }

    private void history(List<Decision> decisions) {
        var table = new TextTable("AT", "SUBJECT", "ACTION", "VERDICT", "REASON");
        decisions.subList(Math.max(0, decisions.size() - SHOWN), decisions.size())
                .forEach(decision -> table.row(decision.at().toString(), decision.subject(), decision.label(),
                        decision.result(), decision.reason()));
        out.println();
        table.print(out);
    }
}
