package io.evenkeel.cli.operator;

import io.evenkeel.admin.ActiveOverrides;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "resume", header = "Resume actions that Evenkeel has suspended by itself", description = """
        Name a cluster to resume after a storm (many nodes failing at once), a rule error or an overdue replacement, \
        or to end the cool-down after a replacement. Evenkeel then replaces the failing nodes one at a time, if all \
        other gates pass. For an impaired zone, use zone:NAME. To reset the circuit breaker, which trips after too \
        many incidents, use '*'. To end a hold, use 'evenkeel release'.""", footer = """
        evenkeel resume '*' --reason "the image is fixed"
        evenkeel resume primary --reason "power is back"
        evenkeel resume zone:us-east-1a --reason "the network is back\"""")
public final class ResumeCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "SUBJECT", description = "cluster id, zone:NAME, or * for the circuit breaker")
    private Subject subject;

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            var holds = session.operatorActions().resume(subject, options.attribution(reason.text()));
            options.print("Evenkeel may replace the failing nodes of "
                    + (subject.equals(Subject.everything()) ? "all clusters" : subject)
                    + " one after the other. To stop that: " + CommandLine
                            .of(new Remedy.Hold(subject instanceof Subject.Zone ? Subject.everything() : subject)));
            if (!holds.isEmpty()) {
                options.print("These holds still stop it. To end them:" + ActiveOverrides.releaseCommands(holds));
            }
        }
        return 0;
    }
}
