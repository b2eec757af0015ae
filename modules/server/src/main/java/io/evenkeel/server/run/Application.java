package io.evenkeel.server.run;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.SourceTopics;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.Topology;

/** One of the pipeline's Kafka Streams applications: HEALTH, DECISION or ALERT. */
record Application(String name, Topology topology) {

    /**
     * Returns the input topics that receive a record every second. On other topics, an unchanged offset does not
     * indicate a stall.
     */
    List<TopicSpec<?>> steadyInputs(Topics topics) {
        var steady = Stream.concat(topics.ticks().stream(), Stream.of(topics.healthProgress()))
                .map(TopicSpec::name)
                .toList();
        return SourceTopics.of(topology, topics).stream().filter(topic -> steady.contains(topic.name())).toList();
    }
}
