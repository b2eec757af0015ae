package io.evenkeel.cli.orders;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "resume", header = "Resume replacements after a storm", description = """
        Evenkeel replaces the failing nodes of the cluster one after the other, if all other gates pass. The next \
        replacement need not wait for the block period. For an impaired zone, use zone:NAME.""", footer = """
        evenkeel resume primary --reason "power is back"
        evenkeel resume zone:us-east-1a --reason "the network is back\"""")
public final class ResumeCommand implements Callable<Integer> {

    private static final String ZONE = "zone:";

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "SUBJECT", description = "cluster id, or zone:NAME")
    private String subject = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            session.orders().resume(subject, options.author(reason.text()));
            options.print("Evenkeel may replace the failing nodes of " + subject
                    + " one after the other. To stop that: evenkeel hold "
                    + (subject.startsWith(ZONE) ? "'*'" : subject) + " --reason TEXT");
        }
        return 0;
    }
}
