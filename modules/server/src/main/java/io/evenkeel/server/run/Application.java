package io.evenkeel.server.run;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;

/** One of the Kafka Streams applications of {@code run}. */
record Application(String name, Topology topology) {

    /** The inputs that get a record every second. On the others, an old offset does not show a stall. */
    List<TopicSpec<?>> steadyInputs(Topics topics) {
        var steady = Stream.concat(topics.ticks().stream(), Stream.of(topics.healthProgress()))
                .map(TopicSpec::name)
                .toList();
        return inputs(topics).stream().filter(topic -> steady.contains(topic.name())).toList();
    }

    private List<TopicSpec<?>> inputs(Topics topics) {
        var names = topology.describe()
                .subtopologies()
                .stream()
                .flatMap(part -> part.nodes().stream())
                .flatMap(node -> node instanceof TopologyDescription.Source source
                        ? source.topicSet().stream()
                        : Stream.<String>empty())
                .toList();
        return topics.all().stream().filter(topic -> names.contains(topic.name())).toList();
    }
}
