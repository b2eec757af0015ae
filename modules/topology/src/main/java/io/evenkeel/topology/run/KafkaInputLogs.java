package io.evenkeel.topology.run;

import static java.util.stream.Collectors.toMap;

import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.position.InputLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Implements {@link InputLogs} with the clients of one Kafka Streams application, which also closes those clients. */
final class KafkaInputLogs implements InputLogs {

    private static final int TIMEOUT_MS = 10_000;

    /**
     * The consumer that the current stream thread polls. A task finds its consumer here, because it runs on the thread
     * that polls for it.
     */
    private static final ThreadLocal<Consumer<?, ?>> POLLING = new ThreadLocal<>();

    private volatile @Nullable Admin admin;

    Admin newAdmin(Map<String, Object> settings) {
        var made = Admin.create(settings);
        admin = made;
        return made;
    }

    /** Creates the consumer of a stream thread. Its polls also drive the {@link EarlyCommits} of that thread. */
    Consumer<byte[], byte[]> newConsumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()) {
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                POLLING.set(this);
                return super.poll(EarlyCommits.ofThisThread().beforePoll(timeout));
            }
        };
    }

    @Override
    public String topicId(String topic) {
        return Objects.requireNonNull(topicIds(List.of(topic)).get(topic));
    }

    @Override
    public Map<TopicPartition, Log> describe(Map<TopicPartition, Instant> newest) {
        if (newest.isEmpty()) {
            return Map.of();
        }
        var ids = topicIds(newest.keySet().stream().map(TopicPartition::topic).toList());
        // Read the end offsets first, so that a record appended in between is not skipped.
        var ends = offsets(newest, _ -> OffsetSpec.latest());
        var newer = offsets(newest, time -> OffsetSpec.forTimestamp(time.toEpochMilli() + 1));
        var logs = new HashMap<TopicPartition, Log>();
        ends.forEach((partition, end) -> {
            long first = newer.getOrDefault(partition, end);
            logs.put(partition, new Log(Objects.requireNonNull(ids.get(partition.topic())), end,
                    first < 0 ? end : Math.min(first, end)));
        });
        return logs;
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        POLLING.get().seek(partition, offset);
    }

    @Override
    public void skipTo(TopicPartition partition, long offset) {
        if (POLLING.get().position(partition) < offset) {
            seek(partition, offset);
        }
    }

    private Map<String, String> topicIds(Collection<String> topics) {
        var options = new DescribeTopicsOptions().timeoutMs(TIMEOUT_MS);
        return await(admin().describeTopics(topics, options).allTopicNames()).entrySet()
                .stream()
                .collect(toMap(Map.Entry::getKey, topic -> topic.getValue().topicId().toString()));
    }

    private Map<TopicPartition, Long> offsets(Map<TopicPartition, Instant> times, Function<Instant, OffsetSpec> which) {
        var asked = times.entrySet().stream().collect(toMap(Map.Entry::getKey, time -> which.apply(time.getValue())));
        return await(admin().listOffsets(asked, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS)).all()).entrySet()
                .stream()
                .collect(toMap(Map.Entry::getKey, found -> found.getValue().offset()));
    }

    private Admin admin() {
        return Objects.requireNonNull(admin, "Kafka Streams creates its admin client before its threads");
    }

    private static <T> T await(KafkaFuture<T> answer) {
        try {
            return KafkaFailures.await(answer);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }
}
