package io.evenkeel.events.kafka;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka clients that read and write bytes, so that a record that can't be decoded does not make {@code poll} throw.
 *
 * @param clientId the first part of each client's id
 */
public record KafkaClients(KafkaSettings settings, String clientId) {

    /**
     * How long a broker may hold a fetch of a topic that is rarely written. Keep it short: after a change of the
     * leader, the consumer validates its offset, and this request waits behind the fetch. If the login expires in the
     * meantime, the broker disconnects, and the consumer starts over.
     */
    public static final Duration IDLE_FETCH_WAIT = Duration.ofSeconds(1);

    /** A claim that takes longer fails, so that its lease does not expire while Kafka is slow. */
    private static final String CLAIM_MILLIS = "10000";
    private static final Duration LEAVE_WITHIN = Duration.ofMillis(500);

    /**
     * A member of a consumer group.
     *
     * @param fetchWait how long the broker may hold a fetch while there are no new records. A partition that is added
     *     or resumed in the meantime may wait as long
     */
    public KafkaConsumer<byte[], byte[]> member(String group, int maxPollRecords, Duration maxPollInterval,
            Duration fetchWait) {
        return member(group, maxPollRecords, maxPollInterval, fetchWait, Map.of());
    }

    /** The same, with properties that override those of the configuration. */
    public KafkaConsumer<byte[], byte[]> member(String group, int maxPollRecords, Duration maxPollInterval,
            Duration fetchWait, Map<String, Object> overrides) {
        var properties = settings.consumer(clientId + "-" + group, group);
        properties.putAll(overrides);
        properties.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, maxPollRecords);
        properties.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, Math.toIntExact(maxPollInterval.toMillis()));
        properties.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, Math.toIntExact(fetchWait.toMillis()));
        properties.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        return new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /**
     * Leaves the group and closes the consumer. Without a limit, it would also wait until the broker ends its last
     * fetch.
     */
    public static void leave(Consumer<?, ?> member) {
        member.close(CloseOptions.timeout(LEAVE_WITHIN));
    }

    /** A producer for claims. */
    public KafkaProducer<byte[], byte[]> transactional(String transactionalId) {
        var properties = settings.transactionalProducer(clientId + "-claims", transactionalId);
        properties.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, KafkaSettings.timeouts().get("request.timeout.ms"));
        properties.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, CLAIM_MILLIS);
        properties.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, CLAIM_MILLIS);
        return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** A producer without transactions, such as for dead letters. */
    public KafkaProducer<byte[], byte[]> idempotent(String what) {
        return new KafkaProducer<>(settings.producer(clientId + "-" + what), new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    public Admin admin() {
        return Admin.create(settings.admin(clientId + "-admin"));
    }
}
