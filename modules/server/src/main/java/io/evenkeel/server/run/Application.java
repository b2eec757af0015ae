package io.evenkeel.server.run;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.Sources;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.Topology;

/** One of the Kafka Streams applications of {@code run}. */
record Application(String name, Topology topology) {

    /** The inputs that get a record every second. On the others, an old offset does not show a stall. */
    List<TopicSpec<?>> steadyInputs(Topics topics) {
        var steady = Stream.concat(topics.ticks().stream(), Stream.of(topics.healthProgress()))
                .map(TopicSpec::name)
                .toList();
        return Sources.of(topology, topics).stream().filter(topic -> steady.contains(topic.name())).toList();
    }
}
