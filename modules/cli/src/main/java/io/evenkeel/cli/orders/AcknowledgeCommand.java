package io.evenkeel.cli.orders;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "acknowledge", header = "Acknowledge an incident: stop its reminders", description = """
        It starts no action and resolves nothing. After a storm, use 'resume' to continue replacements.""", footer = """
        evenkeel alerts acknowledge primary@1795341720000000 --reason looking""")
public final class AcknowledgeCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "INCIDENT", description = "id of the incident, as alerts and decisions show it")
    private String incident = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            options.print(
                    "acknowledged: " + session.orders().acknowledge(incident, options.attribution(reason.text())));
        }
        return 0;
    }
}
