package io.evenkeel.cli.watch;

import io.evenkeel.cli.TextTable;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.text.Printable;
import io.evenkeel.server.watch.Findings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Prints {@link Findings} for people. */
final class FindingsReport {

    private static final int NAMES_SHOWN = 6;

    private FindingsReport() {}

    static void print(Findings findings, PrintWriter out) {
        long up = findings.nodes().stream().filter(node -> node.state() == NodeState.UP).count();
        String nodes =
                findings.nodes().isEmpty() ? "" : ": %d of %d nodes are up".formatted(up, findings.nodes().size());
        out.println();
        out.println(Printable.line("%s (%s) is %s%s%s".formatted(findings.id(), findings.clusterName(),
                findings.state(), nodes, findings.state() == ClusterState.HEALTHY ? "" : "; " + findings.reason())));
        if (!findings.nodes().isEmpty()) {
            printNodes(findings, out);
        }
        section(out, "Not checked", findings.notChecked());
    }

    private static void printNodes(Findings findings, PrintWriter out) {
        out.println();
        var table = new TextTable("NODE", "STATE", "ZONE", "ROLES", "REPLACEABLE");
        findings.nodes()
                .forEach(node -> table.row(node.name(), node.state().name(),
                        node.zone().equals(NodeTarget.UNKNOWN_ZONE) ? "-" : node.zone(), String.join(",", node.roles()),
                        node.obstacles().isEmpty() ? "yes" : "no"));
        table.print(out);
        var losses = findings.couldNotLose()
                .stream()
                .map(loss -> loss.subject() + ": " + String.join("; ", loss.damage()))
                .toList();
        section(out, "The cluster could not lose", losses.isEmpty() ? List.of("nothing was found") : losses);
        section(out, "Evenkeel could not replace", obstacles(findings));
    }

    /** Names each obstacle once, with the nodes that have it. */
    private static List<String> obstacles(Findings findings) {
        var names = new LinkedHashMap<String, List<String>>();
        findings.nodes()
                .forEach(node -> node.obstacles()
                        .forEach(why -> names.computeIfAbsent(why, _ -> new ArrayList<>()).add(node.name())));
        return names.entrySet().stream().map(each -> shortened(each.getValue()) + ": " + each.getKey()).toList();
    }

    private static String shortened(List<String> names) {
        return names.size() <= NAMES_SHOWN
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_SHOWN)) + " and " + (names.size() - NAMES_SHOWN) + " more";
    }

    private static void section(PrintWriter out, String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(heading + ":");
            lines.forEach(line -> out.println("  " + Printable.line(line)));
        }
    }
}
