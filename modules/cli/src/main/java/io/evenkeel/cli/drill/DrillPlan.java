package io.evenkeel.cli.drill;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.time.Durations;
import io.evenkeel.drills.DrillFault;
import io.evenkeel.drills.DrillGates;
import io.evenkeel.drills.load.DrillClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The plan that is shown to the operator before a drill starts: target, fault, clients, objectives and abort
 * conditions.
 */
record DrillPlan(DrillGates gates, DrillRun.Target target) {

    List<String> lines() {
        var drill = gates.drill();
        var lines = new ArrayList<>(List.of(
                ("Drill " + drill.name() + " on " + gates.site().service().id() + ". " + drill.description()).strip(),
                ""));
        lines.add(line("Target",
                target + (target.node() == null ? "" : ", instance " + target.instance() + " at " + target.host())));
        lines.addAll(fault());
        gates.site()
                .clients()
                .forEach(client -> lines.add(line("Client",
                        (client.isEvenkeel() ? "Evenkeel's" : "plain (no objectives)") + " at " + client.url().getHost()
                                + ", " + client.writes().label() + " writes to " + client.index())));
        gates.site().unmeasured().ifPresent(advice -> lines.add(line("Left out", advice)));
        lines.add(line("Objectives",
                "RTO " + Durations.text(drill.rto())
                        + gates.site()
                                .clients()
                                .stream()
                                .filter(DrillClient.Plan::judged)
                                .map(DrillClient.Plan::writes)
                                .distinct()
                                .map(kind -> ", RPO " + Durations.text(drill.rpo().getOrDefault(kind, Duration.ZERO))
                                        + " " + kind.label())
                                .collect(Collectors.joining())));
        lines.add(line("Aborts", "after " + Durations.text(drill.abort().after()) + ", an outage of "
                + Durations.text(drill.abort().outage()) + ", a real failure, a hold, or Ctrl-C"));
        lines.addAll(List.of("", warning(), ""));
        return lines;
    }

    private List<String> fault() {
        var other = gates.site().service().other(target.cluster());
        return switch (gates.fault()) {
            case DrillFault.Shell shell -> List.of(line("Fault", shell.run()), line("Undo",
                    shell.undo() + gates.drill().lasts().map(time -> ", after " + Durations.text(time)).orElse("")));
            case DrillFault.Termination _ ->
                List.of(line("Fault", "Auto Scaling terminates the instance. This cannot be undone"));
            case DrillFault.HealthCheck _ ->
                List.of(line("Fault", "a call to AWS points the DNS name at " + other + ", bypassing the gates"));
            case DrillFault.PlannedSwitch _ -> List.of(line("Fault", "a switch to " + other + ", with its gates"));
        };
    }

    private String warning() {
        return switch (target.scope()) {
            case NODE ->
                "Evenkeel treats this as a real failure, and may replace the instance. Alerts are sent, marked as a drill.";
            case CLUSTER, REGION, DNS ->
                "All traffic moves, and a switch brings it back. Alerts are sent, marked as a drill.";
            case SWITCH ->
                "All traffic moves twice. Direct writes fail until clients have followed. Then the old cluster "
                        + "accepts writes again, so make sure that no client stays there.";
        };
    }

    private static String line(String label, String text) {
        return "  %-11s %s".formatted(label, text);
    }
}
