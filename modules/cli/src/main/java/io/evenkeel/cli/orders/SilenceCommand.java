package io.evenkeel.cli.orders;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.Silences;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "silence", header = "Stop notifications about a cluster, a node, or matching alerts", description = """
        Probes and actions continue; 'hold' stops actions. Alerts that still fire when the silence ends are sent then. \
        Alerts that were sent before the silence are still resolved.""", footer = """
        evenkeel alerts silence primary/data-1 --reason "known disk" --for 8h
        evenkeel alerts silence 'name=NodeDown,cluster=~prod.*' --reason upgrade
        evenkeel alerts unsilence primary/data-1""")
public final class SilenceCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "SUBJECT", description = """
            cluster id (with all in it), CLUSTER/NODE, * for everything, or conditions on \
            labels, separated by commas: LABEL=VALUE, LABEL!=VALUE, LABEL=~REGEX, LABEL!~REGEX. Labels: name, \
            severity, cluster, service, zone, node, vantage, channel, part""")
    private Subject subject;
    @Option(names = "--for", paramLabel = "DURATION", defaultValue = Silences.DEFAULT_DURATION,
            converter = OrderDuration.class, description = "when it expires, 1s to 30d; default: ${DEFAULT-VALUE}")
    private Duration lasting = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        var read = options.read();
        try (var session = options.openSession(read)) {
            var order = session.orders().silence(subject, lasting, options.attribution(reason.text()));
            options.print(
                    "alerts about " + order.subject() + " are silenced until " + order.expiresAt().orElseThrow() + ".");
            options.printScope(read, order);
        }
        return 0;
    }
}
