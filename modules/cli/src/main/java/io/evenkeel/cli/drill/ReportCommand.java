package io.evenkeel.cli.drill;

import io.evenkeel.admin.History;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.drills.report.IncidentReports;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "report", header = "Write a report on an incident", description = """
        One HTML file with the stages and the timeline, as far as the topics know them.""", footer = """
        evenkeel report primary@1795343512000000
        evenkeel report primary@1795343512000000 --file outage.html --output json""")
public final class ReportCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private ReportOutput output = new ReportOutput();

    @Parameters(paramLabel = "INCIDENT", description = "its id, as alerts show it")
    private String incident = "";

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        var read = config.read();
        output.checkWritable();
        try (var session = config.openSession(read)) {
            var report = IncidentReports.read(session, read.policies().decision().services(), incident)
                    .orElseThrow(() -> new ParameterException(spec.commandLine(), History.unknown(incident)));
            output.write(report, "incident-" + incident);
        }
        return 0;
    }
}
