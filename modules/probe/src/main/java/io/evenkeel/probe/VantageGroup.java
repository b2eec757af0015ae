package io.evenkeel.probe;

import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * This agent's membership in its vantage's consumer group, which splits the targets among the agents of a vantage. The
 * group subscribes to {@code targets} only to get partitions assigned: partition n stands for share n, and no record is
 * read.
 */
final class VantageGroup implements RestartingWorker.Task {

    /** An assignment ends a poll early, so a long timeout only saves wake-ups. */
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration LEAVE_WITHIN = Duration.ofSeconds(2);

    private final Consumer<byte[], byte[]> consumer;

    private final ShareAssignment shares;

    private VantageGroup(Consumer<byte[], byte[]> consumer, String group, String topic,
            AgentBus.ShareListener listener) {
        this.consumer = consumer;
        this.shares = new ShareAssignment(consumer::pause, group, listener);
        consumer.subscribe(List.of(topic), shares);
    }

    /** Joins the group, and rejoins after each failure. This needs the right to READ the group. */
    static RestartingWorker join(KafkaSettings kafka, String clientId, String group, String topic,
            AgentBus.ShareListener listener) {
        var worker = new RestartingWorker(clientId,
                () -> new VantageGroup(new KafkaConsumer<>(settings(kafka, clientId, group),
                        new ByteArrayDeserializer(), new ByteArrayDeserializer()), group, topic, listener));
        worker.start();
        return worker;
    }

    private static Map<String, Object> settings(KafkaSettings kafka, String clientId, String group) {
        var settings = new HashMap<>(kafka.consumer(clientId, group));
        // Members that stay keep their shares while others join and leave.
        settings.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, CooperativeStickyAssignor.class.getName());
        return settings;
    }

    @Override
    public void runOnce() {
        // All partitions are paused: polling keeps the membership and returns nothing.
        var _ = consumer.poll(POLL);
    }

    @Override
    public void wakeup() {
        consumer.wakeup();
    }

    /** Leaves the group, so that the others need not wait until the session times out. */
    @Override
    public void close() {
        shares.keep();
        consumer.close(CloseOptions.timeout(LEAVE_WITHIN));
    }
}
