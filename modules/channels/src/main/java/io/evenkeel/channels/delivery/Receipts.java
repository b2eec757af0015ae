package io.evenkeel.channels.delivery;

import io.evenkeel.core.alert.Delivery;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.EventPublisher;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;

/** Publishes and reads the receipts of one channel on {@code alert-deliveries}. */
final class Receipts implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    /**
     * The search for earlier receipts starts this much before the requested time, because brokers set the record
     * timestamps, and their clocks may differ.
     */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private final DeliveryLoop.Parts parts;
    private final TopicSpec<Delivery> topic;
    private final EventPublisher publisher;
    private final Deserializer<Object> decoder;
    private final Deque<Delivery> unwritten = new ArrayDeque<>();
    private long retryAtNanos = System.nanoTime();

    Receipts(DeliveryLoop.Parts parts) {
        this.parts = parts;
        this.topic = parts.topics().alertDeliveries();
        this.decoder = parts.serdes().deserializer();
        this.publisher = new EventPublisher(parts.clients().settings(), clientId(), parts.serdes().serializer());
    }

    private String clientId() {
        return parts.clients().clientId() + "-receipts-" + parts.name();
    }

    void add(Delivery receipt) {
        unwritten.add(receipt);
    }

    /**
     * Publishes receipts in order, and keeps any that fail for the next call. Returns true if the broker has all of
     * them.
     */
    boolean write() {
        while (!unwritten.isEmpty() && retryAtNanos - System.nanoTime() <= 0) {
            try {
                publisher.send(topic, unwritten.element()).toCompletableFuture().get();
                unwritten.remove();
            } catch (ExecutionException _) {
                // The publisher has already logged the failure. Retry after a pause.
                retryAtNanos = System.nanoTime() + PAUSE.toNanos();
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
        return unwritten.isEmpty();
    }

    /**
     * Returns the receipts of this channel since the given time. The previous process may have sent notifications
     * without committing their offsets, because an older notification was still waiting.
     *
     * @throws TimeoutException if they cannot be read within 30 s
     */
    List<Delivery> since(Instant time) {
        var partition = new TopicPartition(topic.name(), 0);
        var found = new ArrayList<Delivery>();
        try (var consumer = new KafkaConsumer<>(parts.clients().settings().reader(clientId()),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            var start =
                    consumer.offsetsForTimes(Map.of(partition, time.minus(CLOCK_SKEW).toEpochMilli())).get(partition);
            if (start != null) {
                consumer.seek(partition, start.offset());
                long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
                long deadline = System.nanoTime() + READ_WITHIN.toNanos();
                while (consumer.position(partition) < end) {
                    if (System.nanoTime() - deadline > 0) {
                        throw new TimeoutException("receipts not read within " + READ_WITHIN.toSeconds() + " s");
                    }
                    consumer.poll(PAUSE).forEach(record -> add(record.value(), found));
                }
            }
        }
        return found;
    }

    /**
     * Decodes a receipt, and adds it to the list if it is about this channel. An unreadable receipt is skipped, so its
     * notification may be sent twice.
     */
    private void add(byte[] value, List<Delivery> found) {
        try {
            if (decoder.deserialize(topic.name(), value) instanceof Delivery delivery
                    && delivery.channel().equals(parts.name())) {
                found.add(delivery);
            }
        } catch (SerializationException _) {
            // Skip the unreadable receipt without reporting it. The pipeline's ALERT component consumes the same topic
            // (alert-deliveries), and publishes unreadable records to the dead-letter topic.
        }
    }

    @Override
    public void close() {
        publisher.close();
    }
}
