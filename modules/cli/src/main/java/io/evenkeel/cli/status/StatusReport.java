package io.evenkeel.cli.status;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.Headline;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.cli.TextTable;
import io.evenkeel.cli.WriteBlockNote;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Counts;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.text.Printable;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text output of {@code evenkeel status}. */
record StatusReport(PrintWriter out, FleetStatus status, List<WriteBlockNote> blocks, Detail detail) {
    private static final int NAMED_NODES = 3;
    private static final int NAMED_DRILLS = 5;
    private static final int NAMED_CLUSTERS = 4;

    enum Detail {
        PROBLEMS, ALL, NODES
    }

    static String render(FleetStatus status, List<WriteBlockNote> blocks, Detail detail) {
        var text = new StringWriter();
        new StatusReport(new PrintWriter(text), status, blocks, detail).print();
        return text.toString();
    }

    private void print() {
        var headline = status.headline();
        out.println(headline.text());
        if (headline.verdict() == Headline.Verdict.OK) {
            printCalm();
        } else if (status.age().isOld()) {
            out.println("Everything below is the last known state.");
        }
        printAlerts();
        printServices();
        printMissingWrites();
        printWriteBlocks();
        printFallbacks();
        printQueues();
        printReplications();
        printProgress();
        printOverrides();
        printClusters();
        if (detail == Detail.NODES) {
            status.clusters().forEach(this::printNodes);
        }
        var asOf = status.age().asOf();
        String time = asOf == null ? "an unknown time" : ReportTimes.clock(asOf) + " (" + relative(asOf) + ")";
        out.println();
        out.println("as of " + time + ", policy " + status.policy());
    }

    private void printCalm() {
        out.print(status.inProgress().isEmpty()
                ? "Nothing needs attention, nothing in progress."
                : "Nothing needs attention.");
        if (!status.services().isEmpty()) {
            long ready = status.services().stream().filter(ServiceRow::canFailOver).count();
            out.print(" " + ready + " of " + status.services().size() + " services could fail over now.");
        }
        out.println();
        long withFallback = status.services().stream().filter(ServiceRow::canFallBack).count();
        if (withFallback > 0) {
            out.println("Searches of " + withFallback + " of " + status.services().size()
                    + " services could fall back now.");
        }
        status.clusters()
                .stream()
                .filter(cluster -> detail == Detail.PROBLEMS && cluster.searches() != null)
                .limit(NAMED_CLUSTERS)
                .forEach(cluster -> out.println("Test searches of " + cluster.name() + ": " + searches(cluster)));
        var last = status.lastAction();
        if (last != null) {
            out.println("Last action: " + Printable.line(last.title()) + ", " + relative(last.at()));
        }
        status.services()
                .stream()
                .filter(service -> service.lastDrill() != null)
                .limit(NAMED_DRILLS)
                .forEach(service -> out
                        .println("Last drill of " + service.name() + ": " + Printable.line(lastDrill(service))));
    }

    private void printAlerts() {
        var incidents = status.incidents();
        int others = status.alerts().size() - incidents.size();
        if (!incidents.isEmpty()) {
            out.println();
            out.println("NEEDS ATTENTION");
            printIncidents(incidents);
        }
        if (others > 0) {
            String count = incidents.isEmpty() ? Integer.toString(others) : "  " + others + " more";
            out.println(count + (others == 1 ? " alert is" : " alerts are") + " suppressed or only for information: "
                    + CommandLine.of(new Remedy.ListAlerts()));
        }
    }

    private void printIncidents(List<AlertRow> incidents) {
        int width = incidents.stream().mapToInt(each -> each.title().length()).max().orElse(0);
        for (var incident : incidents) {
            String title = incident.title() + " ".repeat(width - incident.title().length());
            String owner = incident.acknowledgedBy() == null
                    ? "not acknowledged"
                    : "acknowledged by " + incident.acknowledgedBy();
            out.println(Printable.line("  %s  %s  %-6s  %s".formatted(incident.severity().label(), title,
                    since(incident.since()), owner)));
            out.println("        " + Printable.line(incident.command()));
        }
    }

    private void printServices() {
        var shown = select(status.services(), ServiceRow::isNormal, ServiceRow::state);
        var table = new TextTable("SERVICE", "CLIENTS GET", "STATE", "LAST DRILL", "FAILOVER NOW");
        shown.forEach(service -> table.row(service.name(), service.active(), service.state().name(), lastDrill(service),
                failover(service.failover())));
        printTable(table);
        printOthers(shown, status.services(), "served by the primary and could fail over now");
    }

    private String lastDrill(ServiceRow service) {
        var drill = service.lastDrill();
        return drill == null
                ? "never"
                : drill.name() + " " + drill.status().label() + ", " + relative(drill.startedAt());
    }

    private String failover(ServiceRow.Failover failover) {
        var notBefore = failover.notBefore();
        return switch (failover.readiness()) {
            case READY -> "yes";
            case NEEDS_APPROVAL -> "after your approval: " + failover.reason();
            case UNCHECKED -> "yes, data not checked";
            case DRY_RUN -> "no, dry run";
            case AT_RISK -> "yes, but: " + failover.reason();
            case WAITING,
                    BLOCKED ->
                (notBefore == null || !notBefore.isAfter(status.age().now())
                        ? failover.readiness().name().toLowerCase(Locale.ROOT)
                        : relative(notBefore)) + ": " + failover.reason();
        };
    }

    private void printWriteBlocks() {
        for (var block : blocks) {
            if (status.services().stream().anyMatch(service -> service.name().equals(block.service().value()))) {
                out.println();
                block.lines().forEach(out::println);
            }
        }
    }

    private void printFallbacks() {
        var table = new TextTable("SEARCHES OF", "FALL BACK NOW");
        select(status.services(), service -> service.isNormal() && service.canFallBack(), ServiceRow::state)
                .forEach(service -> table.row(service.name(), service.fallback().describe()));
        printTable(table);
    }

    private void printQueues() {
        var table = new TextTable("QUEUED INDEX", "LAG", "LAST EQUAL", "COVERAGE", "PROBLEM");
        for (var queue : status.queues()) {
            String state = queue.needsRestore() ? "needs restore: " + queue.problem() : queue.problem();
            table.row(queue.cluster() + "/" + queue.index(),
                    queue.documents() == null
                            ? "unknown"
                            : Plural.of(queue.documents(), "document") + ", " + queue.seconds() + " s",
                    queue.equalAt() == null ? "unknown" : relative(queue.equalAt()),
                    Objects.requireNonNullElse(queue.coverage(), "-"), state == null ? "-" : state);
        }
        printTable(table);
    }

    private void printMissingWrites() {
        var table = new TextTable("SERVICE", "KNOWN LOSS");
        for (var service : status.services()) {
            if (service.missingWrites() != null) {
                table.row(service.name(), service.missingWrites());
            }
        }
        printTable(table);
    }

    private void printReplications() {
        var table = new TextTable("REPLICATION OF", "INTO", "STATE", "LAG", "UNREPLICATED", "PROBLEM");
        status.replications()
                .forEach(row -> table.row(row.service(), row.cluster(), row.state().name(),
                        row.seconds() == null ? "-" : row.seconds() + " s",
                        row.unreplicated() == null ? "unknown" : Counts.exact(row.unreplicated()),
                        Objects.requireNonNullElse(row.problem(), "-")));
        printTable(table);
        var syncs = new TextTable("SYNC OF", "INTO", "PROGRESS");
        for (var row : status.replications()) {
            if (row.sync() != null) {
                syncs.row(row.service(), row.cluster(), row.sync().describe());
            }
        }
        printTable(syncs);
        var versions = new TextTable("EXTERNAL VERSIONS OF", "KEPT FOR");
        for (var row : status.replications()) {
            if (!row.versioned().isEmpty()) {
                versions.row(row.service(), String.join(", ", row.versioned()));
            }
        }
        printTable(versions);
    }

    private void printProgress() {
        var table = new TextTable("IN PROGRESS", "SINCE", "STEP");
        status.inProgress().forEach(action -> table.row(action.title(), since(action.at()), action.step()));
        printTable(table);
    }

    /** Prints the overrides. An arming that never expires is the normal state, so it is hidden by default. */
    private void printOverrides() {
        var shown = status.overrides()
                .stream()
                .filter(row -> detail != Detail.PROBLEMS || row.kind() != OperatorOverride.Kind.ARM
                        || row.until() != null)
                .toList();
        if (!shown.isEmpty() || detail == Detail.ALL) {
            printOverrides(out, shown, status.age().now());
        }
        for (var arm : status.overrides()) {
            for (var disarm : status.overrides()) {
                if (arm.outranks(disarm)) {
                    out.println("The later arming of " + arm.subject() + " takes precedence over the disarm of "
                            + disarm.subject() + ".");
                }
            }
        }
    }

    /** Prints a table of these overrides, or a sentence that says that there are none. */
    static void printOverrides(PrintWriter out, List<OverrideRow> rows, Instant now) {
        out.println();
        if (rows.isEmpty()) {
            out.println("No override is active: no hold, silence, arming or disarm.");
            return;
        }
        var table = new TextTable("OVERRIDES", "ENDS", "SET", "BY", "ID", "REASON");
        for (var row : rows) {
            table.row(row.label() + " " + row.subject(),
                    row.until() == null ? "never" : ReportTimes.relative(row.until(), now),
                    ReportTimes.relative(row.setAt(), now), row.by().toString(),
                    Objects.requireNonNullElse(row.id(), "-"), row.reason());
        }
        table.print(out);
    }

    private void printClusters() {
        var shown = select(status.clusters(), ClusterRow::isNormal, ClusterRow::state);
        var table = new TextTable("CLUSTER", "STATE", "SINCE", "NODES UP", "VOTERS", "NOT UP", "SEARCHES");
        shown.forEach(cluster -> table.row(cluster.name(), cluster.state().name(), since(cluster.since()),
                share(cluster.nodesUp(), cluster.nodes().size()),
                share(cluster.voters().up(), cluster.voters().expected()), notUp(cluster), searches(cluster)));
        printTable(table);
        printOthers(shown, status.clusters(), "healthy with every node up");
    }

    private static String share(int up, int total) {
        return total == 0 ? "-" : up + "/" + total;
    }

    private static String searches(ClusterRow cluster) {
        var searches = cluster.searches();
        if (searches == null) {
            return "-";
        }
        return searches.describe()
                + (searches.badNodes().isEmpty() ? "" : "; bad nodes: " + String.join(", ", searches.badNodes()));
    }

    private static String notUp(ClusterRow cluster) {
        var nodes = cluster.nodesNotUp();
        if (nodes.isEmpty()) {
            return "-";
        }
        if (cluster.nodesUp() == 0) {
            return "all";
        }
        String named = nodes.stream().limit(NAMED_NODES).map(ClusterRow.Node::name).collect(Collectors.joining(", "));
        return nodes.size() > NAMED_NODES ? named + " and " + (nodes.size() - NAMED_NODES) + " more" : named;
    }

    private void printNodes(ClusterRow cluster) {
        var table = new TextTable("NODE", "STATE", "SINCE", "ZONE", "ROLES", "REASON");
        cluster.nodes()
                .forEach(node -> table.row(node.name(), node.state().name(), since(node.since()), node.zone(),
                        String.join(",", node.roles()), node.reason()));
        printTable(table);
    }

    /** Returns the rows to show, worst first. */
    private <T> List<T> select(List<T> rows, Predicate<T> normal, Function<T, ClusterState> state) {
        return rows.stream()
                .filter(row -> detail != Detail.PROBLEMS || !normal.test(row))
                .sorted(Comparator.comparing((T row) -> state.apply(row) == ClusterState.HEALTHY)
                        .thenComparing(normal::test))
                .toList();
    }

    private void printOthers(List<?> shown, List<?> all, String state) {
        int others = all.size() - shown.size();
        if (!shown.isEmpty() && others > 0) {
            out.println(others + (others == 1 ? " other is " : " others are ") + state);
        }
    }

    private void printTable(TextTable table) {
        if (!table.isEmpty()) {
            out.println();
            table.print(out);
        }
    }

    private String since(@Nullable Instant time) {
        if (time == null) {
            return "-";
        }
        var elapsed = Duration.between(time, status.age().now());
        return ReportTimes.length(elapsed.isNegative() ? Duration.ZERO : elapsed);
    }

    private String relative(Instant time) {
        return ReportTimes.relative(time, status.age().now());
    }
}
