package io.evenkeel.server.run;

import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.SourceTopics;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.Topology;

/** One of the pipeline's Kafka Streams applications: HEALTH, DECISION or ALERT. */
record Application(String name, Topology topology) {

    /**
     * Returns how often the application commits in {@code standalone} while it has no urgent output. Each commit costs
     * several fsyncs. The progress of HEALTH passes through a commit of HEALTH and one of DECISION, and the gate
     * {@code input-lag} defers failovers once it is 5 s old. ALERT only has to stay well within the 10 s after which it
     * counts as lagging.
     */
    Duration standaloneCommitInterval() {
        return Duration.ofSeconds(name.equals(RunProblems.ALERT) ? 4 : 1);
    }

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
