package io.evenkeel.topology.copy;

import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.position.PositionedSource;
import io.evenkeel.topology.state.StateStores;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;

/**
 * The part of the DECISION application that merges its input topics into the single partition of
 * {@code decision-inputs}, which gives all inputs one total order.
 *
 * <pre>
 * node-, cluster- and vantage-transitions, health-progress, action-outcomes, overrides, operator-commands,
 * cluster-facts, data-comparisons -> admit -> copy -> decision-inputs
 * </pre>
 */
public final class CopyTopology {

    private static final String STORE = "copy-positions";
    private static final String READ = "read-what-matters";
    private static final String ADMIT = "admit";
    private static final String COPY = "copy";
    private static final String INPUTS = "write-decision-inputs";

    private CopyTopology() {}

    /**
     * Adds the source, processors and sink that copy the DECISION application's inputs to {@code decision-inputs}.
     *
     * @param admission drops the records that must not be copied, such as agent records without a valid signature
     */
    public static void addTo(Topology topology, Topics topics, EventSerdes serdes,
            ProcessorSupplier<byte[], byte[], byte[], byte[]> admission) {
        // Use a single source, so that one task copies the transitions and the progress of a HEALTH partition in the
        // order of their append times.
        var source = new PositionedSource(READ,
                List.of(topics.nodeTransitions(), topics.clusterTransitions(), topics.vantageTransitions(),
                        topics.healthProgress(), topics.actionOutcomes(), topics.overrides(), topics.operatorCommands(),
                        topics.dataComparisons(), topics.clusterFacts()),
                STORE);
        source.addTo(topology, topics, serdes, ADMIT);
        StateStores.inMemory(STORE).forEach(topology::addStateStore);
        source.connect(topology);
        topology.addProcessor(ADMIT, admission, source.output());
        topology.addProcessor(COPY, () -> new CopyProcessor(topics.healthProgress()), ADMIT);
        topology.addSink(INPUTS, topics.decisionInputs().name(), new ByteArraySerializer(), new ByteArraySerializer(),
                (String _, byte[] _, byte[] _, int _) -> Optional.of(Set.of(0)), COPY);
    }
}
