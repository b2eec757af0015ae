package io.evenkeel.cli.operator;

import io.evenkeel.cli.AuthorOption;
import io.evenkeel.cli.ConfigOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "accept", header = "Accept a rebuilt cluster at the addresses of the old one", description = """
        Use this command when a new cluster has taken over the addresses of an old one, for example after a restore \
        or a blue/green deployment. Until you accept it, Evenkeel takes no action for this cluster. Evenkeel then \
        forgets the nodes of the old cluster.""", footer = """
        evenkeel target accept primary""")
final class AcceptCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private AuthorOption by = new AuthorOption();

    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "CLUSTER", description = "cluster id")
    private String cluster = "";

    @Override
    public Integer call() throws InterruptedException {
        var out = spec.commandLine().getOut();
        try (var session = config.openSession(config.read())) {
            var uuid = session.targetOperations().accept(cluster, by.author());
            if (uuid.isEmpty()) {
                out.println("The addresses of " + cluster + " lead to no unknown cluster. There is nothing to accept.");
                return 1;
            }
            out.println(cluster + " is the cluster with the UUID " + uuid.get()
                    + " from now on. Evenkeel finds its nodes within the discovery interval.");
        }
        return 0;
    }
}
