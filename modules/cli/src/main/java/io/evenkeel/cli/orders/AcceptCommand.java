package io.evenkeel.cli.orders;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "accept", header = "Accept that a new cluster has the addresses of an old one", description = """
        For example after a restore or a blue/green deployment. Until then, Evenkeel does nothing for this cluster. \
        It forgets the nodes of the old one.""", footer = """
        evenkeel accept primary""")
public final class AcceptCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "CLUSTER", description = "cluster id")
    private String cluster = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var kafka = new KafkaSession(config.read())) {
            var known = kafka.reader()
                    .current(kafka.topics().targets(), ClusterExpected.class)
                    .stream()
                    .filter(expected -> expected.cluster().value().equals(cluster))
                    .findFirst()
                    .orElseThrow(() -> new ParameterException(spec.commandLine(), "no agent has found a cluster '"
                            + cluster + "'. Check the name, and the agents: evenkeel doctor"));
            if (known.uuids().found().isEmpty()) {
                spec.commandLine()
                        .getOut()
                        .println("The addresses of " + cluster
                                + " lead to no unknown cluster. There is nothing to accept.");
                return 1;
            }
            // First, so that no agent adds the old nodes again.
            var changes = new ArrayList<Object>();
            changes.add(new ClusterExpected(known.cluster(), known.vantages(), known.uuids().accept()));
            kafka.reader()
                    .current(kafka.topics().targets(), NodeTarget.class)
                    .stream()
                    .filter(target -> isOld(target, known.cluster()))
                    .forEach(target -> changes.add(target.withPhase(Phase.RETIRED)));
            kafka.publish(kafka.topics().targets(), changes);
            spec.commandLine()
                    .getOut()
                    .println(cluster + " is the cluster with the UUID " + known.uuids().found()
                            + " from now on. Agents find its nodes within their discovery interval.");
        }
        return 0;
    }

    private static boolean isOld(NodeTarget target, ClusterId cluster) {
        return target.node().cluster().equals(cluster) && target.phase() != Phase.RETIRED;
    }
}
