package io.evenkeel.writer.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.testing.TwoClusters;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Plays a sink of another project: it applies the topic to the standby, and commits plain offsets. */
public final class OtherConsumer implements AutoCloseable {

    public static final String GROUP_SUFFIX = "-sink";

    private final Thread thread;
    private volatile boolean closed;

    public OtherConsumer(TestIndex index) {
        thread = Thread.ofPlatform().start(() -> run(index));
    }

    private void run(TestIndex index) {
        var properties = index.settings().kafka().consumer("sink", index.name + GROUP_SUFFIX);
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(index.topic));
            while (!closed) {
                var bulk = new StringBuilder();
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> bulk.append(record.value() == null
                                ? "{\"delete\": {\"_id\": \"" + record.key() + "\"}}\n"
                                : "{\"index\": {\"_id\": \"" + record.key() + "\"}}\n" + record.value() + "\n"));
                if (!bulk.isEmpty()) {
                    index.call(TwoClusters.STANDBY, "POST", "/_bulk", bulk.toString());
                    consumer.commitSync();
                }
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        TestIndex.eventually(() -> assertThat(thread.isAlive()).isFalse());
    }
}
