package io.evenkeel.cli.operator;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "approve", header = "Approve the action that an incident is waiting for", description = """
        Allows one action on one subject, once, provided that all other gates pass. The alert contains the complete \
        command.""", footer = """
        evenkeel approve primary/data-1@1795341720000000 --reason "it is dead"
        evenkeel approve primary@1795341720000000 shop --reason "it is dead\"""")
public final class ApproveCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(index = "0", paramLabel = "INCIDENT", description = "incident id, as shown in alerts and decisions")
    private String incident = "";
    @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE",
            description = "service to fail over; required if several services use the failed cluster")
    private @Nullable String service;
    @Option(names = "--for", paramLabel = "DURATION", defaultValue = "30m", converter = OverrideDuration.class,
            description = "how long the approval is valid, 1s to 30d; default: ${DEFAULT-VALUE}")
    private Duration lasting = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            var approved =
                    session.operatorActions().approve(incident, service, lasting, options.attribution(reason.text()));
            var decision = approved.decision();
            if (decision == null) {
                options.print("the action on " + approved.subject() + " is approved for " + incident);
            } else {
                options.print(decision.action().label() + " of " + decision.subject() + " is approved. It was "
                        + decision.verdict() + ": " + decision.reason());
                options.print("The other gates, such as a delay, still apply. To follow them, run: "
                        + CommandLine.of(new Remedy.ExplainIncident(incident)));
                printObstacles(session.fleet());
            }
        }
        return 0;
    }

    /**
     * Prints what still prevents the action. The approval is already stored, so a failed read must not fail the
     * command.
     */
    private void printObstacles(FleetView fleet) {
        try {
            fleet.decision().obstacles().forEach(why -> options.print("But nothing is done, because: " + why));
        } catch (ReadFailedException failed) {
            options.print("It is unknown whether Evenkeel can act: " + failed.getMessage());
        }
    }
}
