package io.evenkeel.cli.explain;

import io.evenkeel.cli.TextTable;
import io.evenkeel.core.health.ClusterExplanation;
import io.evenkeel.core.health.NodeExplanation;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.Vote.State;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.core.time.Durations;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The text output of {@code evenkeel why CLUSTER}. */
record ClusterReport(PrintWriter out, Instant now) {

    void print(Optional<ClusterStatus> status, ClusterExplanation why, List<NodeExplanation> nodes) {
        status.ifPresentOrElse(
                known -> out.println(why.cluster() + " is " + known.state() + " since " + known.since() + ", "
                        + ReportTimes.relative(known.since(), now)),
                () -> out.println(why.cluster() + " has no state yet; by its probe results it is " + why.state()));
        status.ifPresent(known -> line("at that time", known.reason()));
        status.map(ClusterStatus::searches)
                .ifPresent(searches -> line("searches",
                        searches.describe() + "; at most " + why.policy().searches().maxBadPercent()
                                + " % may fail or take over " + Durations.text(why.policy().searches().slowAfter())));
        line("masters", why.voters().toString());
        line("votes needed", why.majority() + " of " + why.views().size() + " vantages"
                + (why.zonesNeeded() > 1 ? " from " + why.zonesNeeded() + " zones" : ""));
        line("thresholds",
                "failed after " + why.policy().failureThreshold() + " failures in a row, healthy after "
                        + why.policy().successThreshold() + " successes; after an outage also "
                        + Durations.text(why.policy().minimumHealthy()) + " without a failure");
        line("policy", why.revision());
        line("next check", ReportTimes.relative(why.nextCheck(), now));
        votes(why);
        vantages(why);
        if (!nodes.isEmpty()) {
            nodes(nodes);
        }
    }

    private void line(String what, String text) {
        out.println("  %-12s %s".formatted(what, text));
    }

    private void votes(ClusterExplanation why) {
        var table = new TextTable("VANTAGE", "ZONE", "VOTE", "UNUSABLE", "NO MASTER", "DEGRADED", "HEALTHY",
                "BAD SEARCHES", "LAST RESULT", "DETAILS");
        for (var view : why.views()) {
            table.row(view.vote().vantage(), view.vote().zone(), view.vote().state().name(),
                    "" + view.counts().failing(), "" + view.counts().masterless(), "" + view.counts().unhealthy(),
                    "" + view.counts().healthy(),
                    why.state().failsSearches() ? "not counted" : view.badPercent() + " %",
                    ReportTimes.relative(view.observedAt(), now), Objects.requireNonNullElse(view.newest(), ""));
        }
        out.println();
        table.print(out);
        out.println("UNUSABLE, NO MASTER, DEGRADED and HEALTHY count probes in a row.");
    }

    private void vantages(ClusterExplanation why) {
        var table = new TextTable("VANTAGE", "STATE", "SINCE", "LAST RESULT", "UNRELIABLE BECAUSE");
        why.vantages()
                .forEach(watched -> table.row(watched.vantage(), watched.state().name(), watched.since().toString(),
                        ReportTimes.relative(watched.lastReportAt(), now),
                        Objects.requireNonNullElse(watched.unreliableReason(), "")));
        out.println();
        table.print(out);
    }

    private void nodes(List<NodeExplanation> nodes) {
        var table = new TextTable("NODE", "ROLE", "STATE", "SINCE", "VOTES");
        for (var node : nodes) {
            long up = node.views().stream().filter(view -> view.vote().state() == State.UP).count();
            table.row(node.target().node().name(), node.role().name().toLowerCase(Locale.ROOT), node.state().name(),
                    ReportTimes.relative(node.since(), now),
                    node.target().isWatched()
                            ? up + " of " + node.views().size() + " UP"
                            : "not watched: " + node.target().member().problem());
        }
        out.println();
        table.print(out);
    }
}
