package io.evenkeel.cli.orders;

import io.evenkeel.core.cluster.Subject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "retire", header = "Remove a dead node that will not come back, or a cluster", description = """
        Evenkeel then neither expects nor probes it, and its alerts end.
        A node: needed only if AWS cannot prove that it is terminated. Refused while the node answers, or while the \
        elected master lists it as a member.
        A cluster: first remove it from the configuration of all processes.""", footer = """
        evenkeel target retire primary/data-1
        evenkeel target retire old-cluster""")
final class RetireCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Parameters(paramLabel = "SUBJECT", description = "CLUSTER/NODE, as alerts show it, or CLUSTER")
    private Subject subject;

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            options.print(session.targetOrders().retire(subject, options.by()) + " is retired");
        }
        return 0;
    }
}
