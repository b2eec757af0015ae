package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import io.evenkeel.integration.pipeline.RecordedEvents.Seen;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes any bytes to the input of HEALTH, and reads its transitions and dead letters. */
final class HealthTopics implements AutoCloseable {

    private final Topics topics;
    private final KafkaProducer<byte[], byte[]> raw;
    private final RecordedEvents<Object> transitions;
    private final RecordedEvents<byte[]> deadLetters;

    HealthTopics(PipelineBench bench, Topics topics) {
        this.topics = topics;
        raw = new KafkaProducer<>(bench.kafka().producer("raw"), new ByteArraySerializer(), new ByteArraySerializer());
        transitions = new RecordedEvents<>(bench.kafka(), topics.nodeTransitions(), bench.serdes().deserializer());
        deadLetters = new RecordedEvents<>(bench.kafka(), topics.deadLetters(), new ByteArrayDeserializer());
    }

    RecordMetadata sendRaw(String cluster, byte[] value) throws Exception {
        return raw.send(new ProducerRecord<>(topics.probeResults().name(), Partitioning.of(cluster, Topics.SPREAD),
                cluster.getBytes(UTF_8), value)).get(30, TimeUnit.SECONDS);
    }

    List<NodeTransition> transitions(NodeReports agent) {
        return transitions.seen()
                .stream()
                .map(seen -> (NodeTransition) seen.event())
                .filter(transition -> transition.node().equals(agent.node()))
                .toList();
    }

    List<NodeState> states(NodeReports agent) {
        return transitions(agent).stream().map(NodeTransition::to).toList();
    }

    List<Seen<byte[]>> lettersOf(String cluster) {
        return deadLetters.seen()
                .stream()
                .filter(letter -> new String(letter.bytes().key(), UTF_8).equals(cluster))
                .toList();
    }

    @Override
    public void close() {
        transitions.close();
        deadLetters.close();
        raw.close();
    }
}
