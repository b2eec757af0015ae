package io.evenkeel.topology.copy;

import io.evenkeel.events.Topics;
import io.evenkeel.topology.commit.PromptCommits;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;

/**
 * node-, cluster- and vantage-transitions, health-progress, action-outcomes, standing-orders, one-time-orders,
 * cluster-facts, data-comparisons -> copy -> decision-inputs (one partition, one order). Part of the DECISION
 * application.
 */
public final class CopyTopology {

    private static final String READ = "read-what-matters";
    private static final String COPY = "copy";
    private static final String INPUTS = "write-decision-inputs";

    private CopyTopology() {}

    public static void addTo(Topology topology, Topics topics) {
        // One source, so that one task copies transitions and progress of a HEALTH partition in the order of append
        // times.
        topology.addSource(READ, new ByteArrayDeserializer(), new ByteArrayDeserializer(),
                topics.nodeTransitions().name(), topics.clusterTransitions().name(), topics.vantageTransitions().name(),
                topics.healthProgress().name(), topics.actionOutcomes().name(), topics.standingOrders().name(),
                topics.oneTimeOrders().name(), topics.dataComparisons().name(), topics.clusterFacts().name());
        var commits = new PromptCommits();
        topology.addProcessor(COPY, () -> new CopyProcessor(commits, topics.healthProgress()), READ);
        topology.addSink(INPUTS, topics.decisionInputs().name(), new ByteArraySerializer(), new ByteArraySerializer(),
                (String _, byte[] _, byte[] _, int _) -> Optional.of(Set.of(0)), COPY);
    }
}
