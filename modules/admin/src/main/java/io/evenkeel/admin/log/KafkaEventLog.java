package io.evenkeel.admin.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.events.AppendTime;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * An {@link EventLog} backed by a single Kafka consumer, which connects at the first read. It joins no consumer group,
 * and writes nothing.
 */
public final class KafkaEventLog implements EventLog, AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaSettings kafka;
    private final String clientId;
    private final Function<ConsumerRecord<byte[], byte[]>, Object> decoder;
    private final Duration timeout;
    private final ReentrantLock lock = new ReentrantLock(true);
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private @Nullable Admin admin;

    /**
     * Creates the log without connecting.
     *
     * @param timeout how long a read waits for other reads to finish, and for each response from Kafka
     */
    public KafkaEventLog(KafkaSettings kafka, String clientId, Function<ConsumerRecord<byte[], byte[]>, Object> decoder,
            Duration timeout) {
        this.kafka = kafka;
        this.clientId = clientId;
        this.decoder = decoder;
        this.timeout = timeout;
    }

    @Override
    public <V> void readNew(TopicSpec<V> topic, Map<Integer, Long> positions, long limit,
            Consumer<LogRecord<V>> listener) {
        var partitions = IntStream.range(0, topic.partitions())
                .mapToObj(number -> new TopicPartition(topic.name(), number))
                .toList();
        read(partitions, ends -> {
            ends.forEach((partition, end) -> consumer().seek(partition,
                    Math.max(positions.getOrDefault(partition.partition(), 0L), end - limit)));
            long count = pollUntil(topic.type(), ends, listener);
            ends.forEach((partition, end) -> positions.put(partition.partition(), end));
            return count;
        });
    }

    @Override
    public <V> long readPeriod(TopicSpec<V> topic, int partition, @Nullable Instant from, @Nullable Instant to,
            Consumer<LogRecord<V>> listener) {
        var only = new TopicPartition(topic.name(), partition);
        return read(List.of(only), ends -> {
            long end = ends.getOrDefault(only, 0L);
            if (from == null) {
                consumer().seekToBeginning(List.of(only));
            } else {
                consumer().seek(only, offsetAt(only, from, end));
            }
            return pollUntil(topic.type(), Map.of(only, to == null ? end : offsetAt(only, to.plusMillis(1), end)),
                    listener);
        });
    }

    private long offsetAt(TopicPartition partition, Instant time, long end) {
        var found =
                consumer().offsetsForTimes(Map.of(partition, Math.max(0, time.toEpochMilli())), timeout).get(partition);
        return found == null ? end : Math.min(found.offset(), end);
    }

    @Override
    public Instant processedUpTo(String group, TopicSpec<?> topic) {
        var only = new TopicPartition(topic.name(), 0);
        long position = committedOffset(group, only);
        var times = new ArrayList<Instant>();
        read(List.of(only), ends -> {
            consumer().seek(only, Math.max(0, position - TopicTable.TAIL));
            return pollUntil(topic.type(), Map.of(only, Math.min(position, ends.getOrDefault(only, 0L))),
                    record -> times.add(record.appendedAt()));
        });
        if (times.isEmpty()) {
            throw new ReadFailedException("the last record that " + group + " read is no longer in " + topic
                    + ": the pipeline has been down for longer than the retention of the topic");
        }
        return Collections.max(times);
    }

    private long committedOffset(String group, TopicPartition partition) {
        try {
            var committed = KafkaFailures.await(admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .get(partition);
            if (committed == null) {
                throw new ReadFailedException("the consumer group " + group + " has not read " + partition.topic()
                        + " yet, in Kafka at " + kafka.bootstrapServers() + ". If Evenkeel has just started, try again."
                        + " Otherwise check that it runs, and check kafka.topicPrefix");
            }
            return committed.offset();
        } catch (KafkaException failed) {
            // Discard the client, so that the next one reloads passwords and certificates.
            closeAdmin();
            throw new ReadFailedException(failed);
        } catch (InterruptedException interrupted) {
            throw new ReadFailedException(new InterruptException(interrupted));
        }
    }

    /**
     * Assigns the partitions to the shared consumer, and runs one read while holding its lock.
     *
     * @param reading receives the end offsets, and has exclusive use of the consumer
     */
    private long read(List<TopicPartition> partitions, ToLongFunction<Map<TopicPartition, Long>> reading) {
        awaitTurn();
        try {
            consumer().assign(partitions);
            return reading.applyAsLong(consumer().endOffsets(partitions, timeout));
        } catch (KafkaException failed) {
            // Discard the consumer, because it caches an authorization error and would report it for the next topic
            // too.
            close();
            throw new ReadFailedException(failed);
        } finally {
            lock.unlock();
        }
    }

    private void awaitTurn() {
        try {
            if (!lock.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ReadFailedException("other requests are still waiting for Kafka");
            }
        } catch (InterruptedException interrupted) {
            throw new ReadFailedException(new InterruptException(interrupted));
        }
    }

    private <V> long pollUntil(Class<V> type, Map<TopicPartition, Long> ends, Consumer<LogRecord<V>> listener) {
        long count = 0;
        int idlePolls = 0;
        long lag = lag(ends);
        while (lag > 0) {
            var records = consumer().poll(POLL);
            for (var end : ends.entrySet()) {
                for (var record : records.records(end.getKey())) {
                    if (record.offset() < end.getValue()) {
                        count++;
                        listener.accept(wrap(type, record));
                    }
                }
            }
            long before = lag;
            lag = lag(ends);
            idlePolls = lag == before && records.isEmpty() ? idlePolls + 1 : 0;
            if (idlePolls > timeout.dividedBy(POLL)) {
                throw new TimeoutException("Kafka returns no records for " + timeout.toSeconds() + " s");
            }
        }
        return count;
    }

    private long lag(Map<TopicPartition, Long> ends) {
        return ends.entrySet()
                .stream()
                .mapToLong(end -> Math.max(0, end.getValue() - consumer().position(end.getKey(), timeout)))
                .sum();
    }

    private <V> LogRecord<V> wrap(Class<V> type, ConsumerRecord<byte[], byte[]> record) {
        var appendedAt = Instant.ofEpochMilli(record.timestamp());
        String key = record.key() == null ? "" : new String(record.key(), UTF_8);

        return new LogRecord<>(type, key, appendedAt, record.value(),
                _ -> AppendTime.applied(decoder.apply(record), appendedAt));
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            var properties = kafka.reader(clientId);
            // With Kafka's defaults, each switch to another topic waits 500 ms for a fetch and 100 ms for metadata.
            properties.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "20");
            properties.putIfAbsent(ConsumerConfig.RETRY_BACKOFF_MS_CONFIG, "20");
            consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        return consumer;
    }

    private synchronized Admin admin() {
        if (admin == null) {
            admin = Admin.create(kafka.admin(clientId));
        }
        return admin;
    }

    private synchronized void closeAdmin() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }

    @Override
    public void close() {
        closeAdmin();
        lock.lock();
        try {
            var open = consumer;
            consumer = null;
            if (open != null) {
                open.close(CloseOptions.timeout(Duration.ZERO));
            }
        } finally {
            lock.unlock();
        }
    }
}
