package io.evenkeel.channels.delivery;

import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.delivery.ChannelQueue;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a channel's queue from the {@code notifications} topic, as a member of the channel's consumer group. The
 * committed offset is that of the oldest notification still in the queue. The receipts show which later notifications
 * were already sent.
 */
final class NotificationReader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NotificationReader.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /**
     * The consumer's {@code max.poll.interval.ms}. It must be longer than one call to a receiver plus the wait for the
     * broker to acknowledge receipts.
     */
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(5);
    private static final int MAX_POLL_RECORDS = 10;
    /** A newly added channel skips notifications that are older than this. */
    private static final Duration NEW_CHANNEL_AGE = Duration.ofHours(1);

    /** After a restart, a backup is sent the resolution of an incident if it has delivered for it within this time. */
    private static final Duration RECALLED = Duration.ofDays(7);

    private final DeliveryLoop.Parts parts;
    private final Receipts receipts;
    private final TopicPartition partition;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Deserializer<Object> decoder;
    private final Optional<KafkaProducer<byte[], byte[]>> deadLetterProducer;
    private final DeadLetters deadLetters;
    private long retryAtNanos = System.nanoTime();
    /** Null while another process owns the partition. */
    private @Nullable ChannelQueue queue;
    /** The receipts of earlier processes, by their incident; null until the first record arrives. */
    private @Nullable Map<String, List<Delivery>> earlier;
    private boolean hasRecalled;
    private long committed = -1;

    /** The offset after the last record that was read since the assignment. */
    private long next;

    /** The append time of the last record read, in milliseconds. It is committed as the metadata of the offset. */
    private String readUpTo = "";

    NotificationReader(DeliveryLoop.Parts parts, Receipts receipts) {
        var topics = parts.topics();
        this.parts = parts;
        this.receipts = receipts;
        this.partition = new TopicPartition(topics.notifications().name(), 0);
        this.decoder = parts.serdes().deserializer();
        this.deadLetters = new DeadLetters(topics.deadLetters());
        this.consumer = parts.clients()
                .member(topics.prefix() + "channel-" + parts.name(), MAX_POLL_RECORDS, MAX_POLL_INTERVAL,
                        KafkaClients.IDLE_FETCH_WAIT);
        this.deadLetterProducer =
                parts.writesDeadLetters() ? Optional.of(parts.clients().idempotent("dead-letters")) : Optional.empty();
        consumer.subscribe(List.of(partition.topic()), new Assignments());
    }

    /** Returns the queue, or empty while another process owns the partition. */
    Optional<ChannelQueue> queue() {
        return Optional.ofNullable(queue);
    }

    /** Always polls, to stay in the group, but fetches nothing while the queue is full or {@code paused} is set. */
    void poll(Duration timeout, boolean paused) {
        if (paused || retryAtNanos - System.nanoTime() > 0 || (queue != null && queue.isFull())) {
            consumer.pause(consumer.assignment());
        } else {
            consumer.resume(consumer.assignment());
        }
        for (var record : consumer.poll(timeout).records(partition)) {
            if (record.offset() < next) {
                // The log was truncated, and the consumer has moved backward.
                startOver();
            }
            try {
                read(record);
            } catch (RegistryUnavailableException e) {
                LOG.atWarn()
                        .addKeyValue("channel", parts.name())
                        .addKeyValue("error", e.getMessage())
                        .log("schema registry unavailable, notifications wait");
                consumer.seek(partition, record.offset());
                retryAtNanos = System.nanoTime() + PAUSE.toNanos();
                return;
            } catch (SerializationException e) {
                writeDeadLetter(record, e);
            }
            next = record.offset() + 1;
            readUpTo = Long.toString(record.timestamp());
        }
    }

    /** Resets the queue. The receipts show which of the following notifications were already sent. */
    private void startOver() {
        next = 0;
        earlier = null;
        hasRecalled = false;
        queue = parts.emptyQueue();
    }

    private void read(ConsumerRecord<byte[], byte[]> record) {
        if (queue == null || record.value() == null) {
            return;
        }
        if (!(decoder.deserialize(record.topic(), record.value()) instanceof Notification notification)) {
            throw new UndecodableEventException(UndecodableEventException.Reason.UNKNOWN_TYPE, "not a notification");
        }
        var appendedAt = Instant.ofEpochMilli(record.timestamp());
        if (earlier == null) {
            earlier = receipts.since(appendedAt).stream().collect(Collectors.groupingBy(Delivery::incident));
        }
        boolean isResolution = notification.kind() == Notification.Kind.RESOLVED;
        if (isResolution && !hasRecalled) {
            recall(queue, appendedAt);
        }
        // If the routes have changed during an incident, its resolution no longer names every channel that shows it.
        if (notification.channels().contains(parts.name())
                || (isResolution && queue.hasIncident(notification.incident()))) {
            queue.add(record.offset(), notification, earlier.getOrDefault(notification.incident(), List.of()));
        }
    }

    /**
     * Loads into the queue where earlier processes have opened incidents. This waits for the first resolution and is
     * tried once, so that it neither delays nor blocks the first page after a start.
     */
    private void recall(ChannelQueue into, Instant now) {
        hasRecalled = true;
        try {
            into.recall(receipts.since(now.minus(RECALLED)));
        } catch (TimeoutException e) {
            LOG.atWarn()
                    .addKeyValue("channel", parts.name())
                    .addKeyValue("error", e.getMessage())
                    .log("failed to read earlier receipts, so incidents may stay open in backups");
        }
    }

    void commit() {
        if (queue != null) {
            commit(queue.oldest());
        }
    }

    private void commit(OptionalLong oldest) {
        long offset = oldest.orElseGet(() -> consumer.position(partition));
        if (offset != committed) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset, readUpTo)));
            committed = offset;
        }
    }

    /**
     * Writes an undecodable notification to the dead letters. All channels read that record, but only one of them
     * writes the dead letter.
     */
    private void writeDeadLetter(ConsumerRecord<byte[], byte[]> record, SerializationException cause) {
        if (deadLetterProducer.isEmpty()) {
            return;
        }
        LOG.atError()
                .addKeyValue("offset", record.offset())
                .addKeyValue("error", cause.getMessage())
                .log("unreadable notification, written to the dead letters");
        try {
            deadLetterProducer.get().send(deadLetters.of(record, cause)).get();
        } catch (ExecutionException e) {
            throw new KafkaException("failed to write a dead letter", e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    @Override
    public void close() {
        KafkaClients.leave(consumer);
        deadLetterProducer.ifPresent(producer -> producer.close(Duration.ofSeconds(2)));
    }

    private final class Assignments implements ConsumerRebalanceListener {

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            if (partitions.contains(partition)) {
                var before = consumer.committed(Set.of(partition)).get(partition);
                readUpTo = before == null ? "" : before.metadata();
                if (before == null) {
                    seekToRecent();
                } else if (readUpTo.matches("\\d{1,18}")) {
                    seekToUnread(before.offset(), Long.parseLong(readUpTo));
                }
                committed = before == null ? -1 : before.offset();
                startOver();
            }
        }

        /**
         * Seeks back to the first record that is newer than the last one read, if it lies before the committed offset.
         * That happens if the topic was truncated and has grown again.
         */
        private void seekToUnread(long offset, long readUpToMillis) {
            var newer = consumer.offsetsForTimes(Map.of(partition, readUpToMillis + 1)).get(partition);
            if (newer != null && newer.offset() < offset) {
                consumer.seek(partition, newer.offset());
            }
        }

        private void seekToRecent() {
            // seekToEnd is lazy: it would find the end at the next poll, and skip records published until then.
            long end = Objects.requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
            long from = Instant.now().minus(NEW_CHANNEL_AGE).toEpochMilli();
            var recent = consumer.offsetsForTimes(Map.of(partition, from)).get(partition);
            consumer.seek(partition, recent == null ? end : recent.offset());
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (partitions.contains(partition)) {
                queue = null;
            }
        }
    }
}
