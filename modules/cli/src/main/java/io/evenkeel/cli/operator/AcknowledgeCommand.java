package io.evenkeel.cli.operator;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "acknowledge", header = "Acknowledge an incident, and stop its reminders", description = """
        Acknowledging starts no action and resolves no alert. To continue replacements after a storm (many nodes \
        failing at once), use 'evenkeel resume'.""", footer = """
        evenkeel alerts acknowledge primary@1795341720000000 --reason looking""")
public final class AcknowledgeCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "INCIDENT", description = "incident id, as shown in alerts and decisions")
    private String incident = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            options.print("acknowledged: "
                    + session.operatorActions().acknowledge(incident, options.attribution(reason.text())));
        }
        return 0;
    }
}
