package io.evenkeel.cli.explain;

import io.evenkeel.cli.TextTable;
import io.evenkeel.core.health.NodeExplanation;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.core.time.Durations;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The text output of {@code evenkeel why CLUSTER/NODE}. */
record NodeReport(PrintWriter out, Instant now) {

    private static final int SHOWN = 8;

    void print(Optional<NodeStatus> status, NodeExplanation why) {
        String subject = why.target().node().toString();
        status.ifPresentOrElse(
                known -> out.println(subject + " is " + known.state() + " since " + known.since() + ", "
                        + ReportTimes.relative(known.since(), now)),
                () -> out.println(subject + " has no state yet; by its probe results it is " + why.state()));
        status.ifPresent(known -> line("at that time", known.reason()));
        var cause = status.map(NodeStatus::cause).orElse(why.cause());
        if (!cause.reasons().isEmpty()) {
            line("failure", String.join(", ", cause.reasons().stream().map(Enum::name).toList())
                    + (cause.confirmed() ? ", confirmed" : "") + "; may lead to: " + cause.mayFollow());
        }
        var member = why.target().member();
        if (!why.target().isWatched() && member.problem() != null) {
            line("not watched", member.problem());
        }
        line("node", "id " + (member.id() == null ? "unknown" : member.id()) + ", node.name " + member.name());
        line("votes needed", why.majority() + " of " + why.views().size() + " vantages"
                + (why.zonesNeeded() > 1 ? " from " + why.zonesNeeded() + " zones" : ""));
        line("recovery", "after " + why.policy().successThreshold() + " successes in a row, and "
                + Durations.text(why.policy().minimumHealthy()) + " without a failure");
        line("flapping", String.format(Locale.ROOT, "score %.1f; starts at %.1f, ends below %.1f", why.flapScore(),
                why.policy().flapping().high(), why.policy().flapping().low()));
        line("policy", why.revision());
        line("next check", ReportTimes.relative(why.nextCheck(), now));
        votes(why);
        evidence(why.evidence());
        lifeSigns(why);
    }

    private void line(String what, String text) {
        out.println("  %-12s %s".formatted(what, text));
    }

    private void votes(NodeExplanation why) {
        var table =
                new TextTable("VANTAGE", "ZONE", "VOTE", "NEEDED", "CONFIRMED", "LAST RESULT", "RESULTS, NEWEST FIRST");
        for (var view : why.views()) {
            table.row(view.vote().vantage(), view.vote().zone(), view.vote().state().name(),
                    Objects.requireNonNullElse(view.threshold(), ""),
                    view.confirmations() == 0 ? "" : view.confirmations() + " of " + why.policy().confirmations(),
                    ReportTimes.relative(view.observedAt(), now),
                    runs(view.history()) + (view.exclusion() == null ? "" : "; not counted: " + view.exclusion()));
        }
        out.println();
        table.print(out);
    }

    /** Collapses consecutive equal results, as in {@code CONNECT_REFUSED x3, OK x5}. */
    static String runs(List<String> results) {
        var runs = new ArrayList<String>();
        for (int i = 0; i < results.size();) {
            int end = i;
            while (end < results.size() && results.get(end).equals(results.get(i))) {
                end++;
            }
            runs.add(results.get(i) + (end - i > 1 ? " x" + (end - i) : ""));
            i = end;
        }
        return runs.size() > SHOWN ? String.join(", ", runs.subList(0, SHOWN)) + ", ..." : String.join(", ", runs);
    }

    private void evidence(List<Evidence> evidence) {
        var table = new TextTable("EVIDENCE", "VANTAGE", "PURPOSE", "AGENT", "RESULT");
        evidence.forEach(seen -> table.row(seen.observedAt().toString(), seen.source().vantage(), seen.purpose().name(),
                seen.source().agent(), seen.summary()));
        if (!table.isEmpty()) {
            out.println();
            table.print(out);
        }
    }

    private void lifeSigns(NodeExplanation why) {
        var table = new TextTable("OTHER EVIDENCE", "SHOWS", "OBSERVED");
        why.lifeSigns()
                .forEach(life -> table.row(life.kind().name(), life.alive() ? "alive" : "gone",
                        ReportTimes.relative(life.observedAt(), now)));
        if (!table.isEmpty()) {
            out.println();
            table.print(out);
        }
    }
}
