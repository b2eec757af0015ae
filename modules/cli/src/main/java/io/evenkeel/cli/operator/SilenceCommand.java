package io.evenkeel.cli.operator;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.Silences;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "silence", header = "Silence alerts for a cluster, a node, or matching labels", description = """
        Probes and actions continue. To stop actions, use 'evenkeel hold'. Alerts that are still firing when the \
        silence ends are sent then. Resolved notifications are still sent for alerts that were sent before the \
        silence.""", footer = """
        evenkeel alerts silence primary/data-1 --reason "known disk" --for 8h
        evenkeel alerts silence 'name=NodeDown,cluster=~prod.*' --reason upgrade
        evenkeel alerts unsilence primary/data-1""")
public final class SilenceCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "SUBJECT", description = """
            cluster id (includes everything in the cluster), CLUSTER/NODE, * for everything, or conditions on \
            labels, separated by commas: LABEL=VALUE, LABEL!=VALUE, LABEL=~REGEX, LABEL!~REGEX. Labels: name, \
            severity, cluster, service, zone, node, vantage, channel, part""")
    private Subject subject;
    @Option(names = "--for", paramLabel = "DURATION", defaultValue = Silences.DEFAULT_DURATION,
            converter = OverrideDuration.class,
            description = "how long the silence lasts, 1s to 30d; default: ${DEFAULT-VALUE}")
    private Duration lasting = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var override = session.operatorActions().silence(subject, lasting, options.attribution(reason.text()));
            options.print("alerts about " + override.subject() + " are silenced until "
                    + override.expiresAt().orElseThrow() + ".");
            options.printScope(read, override);
        }
        return 0;
    }
}
