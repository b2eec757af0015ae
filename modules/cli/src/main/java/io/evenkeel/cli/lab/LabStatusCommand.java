package io.evenkeel.cli.lab;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.TextTable;
import io.evenkeel.cli.config.ConfigFile;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.LabAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(name = "status", header = "Show the addresses and the states of the running lab", footer = """
        evenkeel lab status""")
final class LabStatusCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;
    @ParentCommand
    private LabCommand parent = new LabCommand();

    record Row(String kind, String subject, String state, String since, String reason) {}

    @Override
    public Integer call() throws IOException {
        var addresses = RunningLab.require().addresses();
        var rows = rows(addresses);
        var out = spec.commandLine().getOut();
        if (parent.isJson()) {
            var report = new LinkedHashMap<String, Object>();
            report.put("addresses", addresses);
            report.put("states", rows);
            out.println(Json.pretty(report));
            return 0;
        }
        out.println("the lab is running, pid " + addresses.pid());
        addresses.environment().forEach((name, value) -> out.println("  %-30s %s".formatted(name, value)));
        out.println();
        var table = new TextTable("KIND", "SUBJECT", "STATE", "SINCE", "REASON");
        rows.forEach(row -> table.row(row.kind(), row.subject(), row.state(), row.since(), row.reason()));
        table.print(out);
        return 0;
    }

    private static List<Row> rows(LabAddresses addresses) {
        var rows = new ArrayList<Row>();
        try (var kafka = new KafkaSession(ConfigFile.read(Path.of(addresses.config())))) {
            kafka.reader()
                    .current(kafka.topics().serviceStates(), ServiceStatus.class)
                    .forEach(status -> rows.add(
                            new Row("service", status.service().value(), status.isSwitching() ? "SWITCHING" : "STABLE",
                                    status.since().toString(), "active: " + status.active())));
            kafka.reader()
                    .current(kafka.topics().clusterStates(), ClusterStatus.class)
                    .forEach(status -> rows.add(new Row("cluster", status.cluster().value(), status.state().name(),
                            status.since().toString(), status.reason())));
            kafka.reader()
                    .current(kafka.topics().nodeStates(), NodeStatus.class)
                    .forEach(status -> rows.add(new Row("node", status.target().node().toString(),
                            status.state().name(), status.since().toString(), status.reason())));
        }
        return rows;
    }
}
