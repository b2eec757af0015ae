package io.evenkeel.topology;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;

/** Lists the topics that a topology consumes. */
public final class SourceTopics {

    private SourceTopics() {}

    public static List<TopicSpec<?>> of(Topology topology, Topics topics) {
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
