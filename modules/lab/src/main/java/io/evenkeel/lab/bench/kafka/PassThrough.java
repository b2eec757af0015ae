package io.evenkeel.lab.bench.kafka;

import io.evenkeel.events.TopicSpec;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/**
 * The reference topology: copies each record without decoding it, and responds to those with a mark at once, as HEALTH
 * does for a transition.
 */
final class PassThrough {

    /** A record with this header ends a backlog. */
    static final String MARK = "bench-mark";

    private PassThrough() {}

    static Topology topology() {
        var topology = new Topology();
        topology.addSource("read-results", new ByteArrayDeserializer(), new ByteArrayDeserializer(),
                KafkaWorld.TOPICS.probeResults().name());
        topology.addProcessor("pass", Pass::new, "read-results");
        sink(topology, "write", KafkaWorld.PASSED);
        sink(topology, "answer", KafkaWorld.REFERENCE);
        return topology;
    }

    private static void sink(Topology topology, String name, TopicSpec<?> topic) {
        topology.addSink(name, topic.name(), new ByteArraySerializer(), new ByteArraySerializer(), "pass");
    }

    private static final class Pass extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
        @Override
        public void process(Record<byte[], byte[]> bytes) {
            var mark = bytes.headers().lastHeader(MARK);
            if (mark == null) {
                context().forward(bytes, "write");
            } else {
                context().forward(new Record<>(bytes.key(), mark.value(), bytes.timestamp()), "answer");
                context().commit();
            }
        }
    }
}
