package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.events.kafka.TopicReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Collects the transitions of nodes and clusters. Thread-safe. */
final class Transitions implements AutoCloseable {

    private final List<Seen> seen = new CopyOnWriteArrayList<>();
    private final Map<String, Long> clusters = new ConcurrentHashMap<>();
    private final TopicReader reader;
    private final TopicReader clusterReader;

    /**
     * A transition.
     *
     * @param nanos when it could be read, by {@link System#nanoTime}
     */
    record Seen(NodeTransition transition, long nanos) {}

    Transitions(KafkaWorld world) {
        reader = world.read(KafkaWorld.TOPICS.nodeTransitions(), entry -> {
            if (entry.value() != null) {
                seen.add(new Seen(entry.value(), System.nanoTime()));
            }
        });
        clusterReader = world.read(KafkaWorld.TOPICS.clusterTransitions(), entry -> {
            var transition = entry.value();
            if (transition != null) {
                clusters.putIfAbsent(transition.cluster() + " " + transition.to(), System.nanoTime());
            }
        });
    }

    /** All of a node so far, in order. */
    List<NodeTransition> of(String node) {
        return seen.stream().map(Seen::transition).filter(transition -> transition.node().name().equals(node)).toList();
    }

    /** The first matching transition of a node. */
    Optional<Seen> first(String node, Predicate<NodeTransition> wanted) {
        return seen.stream()
                .filter(candidate -> candidate.transition().node().name().equals(node)
                        && wanted.test(candidate.transition()))
                .findFirst();
    }

    /** When a cluster was first in this state, by {@link System#nanoTime}. */
    Optional<Long> first(String cluster, ClusterState state) {
        return Optional.ofNullable(clusters.get(cluster + " " + state));
    }

    @Override
    public void close() {
        clusterReader.close();
        reader.close();
    }
}
