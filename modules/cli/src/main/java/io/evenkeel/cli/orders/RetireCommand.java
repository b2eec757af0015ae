package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "retire", header = "Remove a dead node that will not come back, or a cluster", description = """
        Evenkeel then neither expects nor probes it, and its alerts end.
        A node: needed only if AWS cannot prove that it is terminated. Refused while the node answers, or while the \
        elected master lists it as a member.
        A cluster: first remove it from the configuration of all processes.""", footer = """
        evenkeel retire primary/data-1
        evenkeel retire old-cluster""")
public final class RetireCommand implements Callable<Integer> {

    private static final Set<NodeState> SILENT = EnumSet.of(NodeState.DOWN, NodeState.UNKNOWN, NodeState.JOINING);

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Parameters(paramLabel = "SUBJECT", description = "CLUSTER/NODE, as alerts show it, or CLUSTER")
    private String subject = "";

    @Override
    public Integer call() throws InterruptedException {
        var config = options.read();
        try (var kafka = new KafkaSession(config)) {
            options.print((subject.indexOf('/') > 0 ? node(config, kafka) : cluster(config, kafka)) + " is retired");
        }
        return 0;
    }

    private String node(EvenkeelConfig config, KafkaSession kafka) throws InterruptedException {
        String name = options.checked(() -> options.subjects(config, kafka).checkWithNodes(subject));
        var target = kafka.reader()
                .current(kafka.topics().targets(), NodeTarget.class)
                .stream()
                .filter(known -> known.node().toString().equals(name))
                .findFirst()
                .orElseThrow(() -> options.refused("there is no node '" + subject + "'. Write it as CLUSTER/NODE"));
        refuseIfAlive(target, kafka);
        kafka.publish(kafka.topics().targets(), List.of(target.withPhase(Phase.RETIRED)));
        return name;
    }

    private String cluster(EvenkeelConfig config, KafkaSession kafka) throws InterruptedException {
        if (config.clusters().stream().anyMatch(known -> known.id().value().equals(subject))) {
            throw options.refused(subject + " is still in the configuration. First remove it from the files of all"
                    + " processes, or agents add it again");
        }
        var policies = kafka.policies();
        if (policies.find(policies.newest()).map(policy -> policy.clusters().containsKey(subject)).orElse(true)) {
            throw options.refused(subject + " is still in the policy in force. Check that your configuration file is"
                    + " up to date, then type: evenkeel publish-policy");
        }
        var expected = kafka.reader()
                .current(kafka.topics().targets(), ClusterExpected.class)
                .stream()
                .filter(known -> known.cluster().value().equals(subject))
                .findFirst()
                .orElseThrow(() -> options.refused("there is no cluster '" + subject + "'"));
        // First its nodes, so that none of them is judged without vantages.
        var changes = new ArrayList<Object>();
        kafka.reader()
                .current(kafka.topics().targets(), NodeTarget.class)
                .stream()
                .filter(target -> target.node().cluster().equals(expected.cluster()))
                .forEach(target -> changes.add(target.withPhase(Phase.RETIRED)));
        changes.add(new ClusterExpected(expected.cluster(), List.of(), ClusterUuids.NONE));
        kafka.publish(kafka.topics().targets(), changes);
        return subject;
    }

    private void refuseIfAlive(NodeTarget target, KafkaSession kafka) {
        kafka.reader()
                .current(kafka.topics().nodeStates(), NodeStatus.class)
                .stream()
                .filter(status -> status.target().node().equals(target.node()))
                .filter(status -> !SILENT.contains(status.state()))
                .findFirst()
                .ifPresent(status -> {
                    throw options.refused(
                            target.node() + " is " + status.state() + ". Stop it, and retire it when it is DOWN");
                });
        boolean isMember = kafka.reader()
                .current(kafka.topics().clusterFacts(), ClusterFacts.class)
                .stream()
                .filter(facts -> facts.cluster().equals(target.node().cluster()))
                .anyMatch(facts -> facts.membership().members().contains(target.node().name()));
        if (isMember) {
            throw options.refused("the elected master lists " + target.node() + " as a member. Stop the node first");
        }
    }
}
