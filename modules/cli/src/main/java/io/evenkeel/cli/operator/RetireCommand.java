package io.evenkeel.cli.operator;

import io.evenkeel.core.cluster.Subject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "retire", header = "Stop monitoring a node or a cluster that is gone for good", description = """
        Evenkeel no longer expects or probes the subject, and resolves its alerts.
        You need to retire a node only if AWS cannot confirm that its instance is terminated. The command is refused \
        while the node responds, or while the elected master lists it as a member.
        Before you retire a cluster, remove it from the configuration of all processes.""", footer = """
        evenkeel target retire primary/data-1
        evenkeel target retire old-cluster""")
final class RetireCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Parameters(paramLabel = "SUBJECT", description = "CLUSTER/NODE, as shown in alerts, or CLUSTER")
    private Subject subject;

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            options.print(session.targetOperations().retire(subject, options.by()) + " is retired");
        }
        return 0;
    }
}
