package io.evenkeel.topology.position;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.Sinks;
import java.util.List;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.streams.Topology;

/**
 * A source that passes on each record once, whatever offsets Kafka returns for the consumer group.
 *
 * @param name of the source node
 * @param store keeps the positions. It is the store of the rules, so that positions and state are lost only together
 */
public record PositionedSource(String name, List<TopicSpec<?>> inputs, String store) {

    public PositionedSource {
        inputs = List.copyOf(inputs);
    }

    /** The parent of the processor that gets the records, as bytes. */
    public String output() {
        return name + "-once";
    }

    /**
     * Call {@link #connect} once the topology has the store.
     *
     * @param next the processor that gets the records
     */
    public void addTo(Topology topology, Topics topics, EventSerdes serdes, String next) {
        var names = inputs.stream().map(TopicSpec::name).toList();
        String problems = name + "-problems";
        topology.addSource(name, new ByteArrayDeserializer(), new ByteArrayDeserializer(),
                names.toArray(String[]::new));
        topology.addProcessor(output(), () -> new PositionProcessor(names, store, next, problems), name);
        Sinks.events(topology, problems, topics.problems(), serdes, output());
    }

    public void connect(Topology topology) {
        topology.connectProcessorAndStateStores(output(), store);
    }
}
