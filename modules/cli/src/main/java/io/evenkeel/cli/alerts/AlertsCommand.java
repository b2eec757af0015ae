package io.evenkeel.cli.alerts;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.TextTable;
import io.evenkeel.cli.operator.AcknowledgeCommand;
import io.evenkeel.cli.operator.SilenceCommand;
import io.evenkeel.cli.operator.UnsilenceCommand;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "alerts", header = "List firing alerts, or acknowledge or silence them", description = """
        Lists pages first, then the oldest alerts. The SUPPRESSED column shows why an alert is not sent. Pass the \
        value of the INCIDENT column to 'evenkeel why' or 'evenkeel alerts acknowledge'.""",
        subcommands = {AcknowledgeCommand.class, SilenceCommand.class, UnsilenceCommand.class, SendTestCommand.class},
        footer = """
                evenkeel alerts
                evenkeel alerts acknowledge primary@1795341720000000 --reason looking
                evenkeel alerts silence primary/data-1 --reason "known disk"
                evenkeel alerts send-test pager""")
public final class AlertsCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws JsonProcessingException {
        var read = config.read();
        try (var session = config.openSession(read)) {
            var firing = session.fleet().rankedAlerts();
            if (output.isJson()) {
                output.printJson(firing);
            } else {
                print(spec.commandLine().getOut(), firing, session.fleet().now());
            }
            session.fleet().age().warning().ifPresent(spec.commandLine().getErr()::println);
        }
        return 0;
    }

    private static void print(PrintWriter out, List<FiringAlert> firing, Instant now) {
        if (firing.isEmpty()) {
            out.println("no alerts are firing");
            return;
        }
        var table = new TextTable("SEVERITY", "SINCE", "ALERT", "TITLE", "INCIDENT", "SUPPRESSED");
        for (var each : firing) {
            var alert = each.alert();
            table.row(alert.severity().label(), ReportTimes.relative(alert.since(), now), alert.label(Labels.NAME),
                    alert.title(), alert.key(), each.suppressed() == null ? "-" : each.suppressed());
        }
        table.print(out);
        out.println("\nFor details and your next step: " + CommandLine.of(firing.getFirst().alert().explanation()));
    }
}
