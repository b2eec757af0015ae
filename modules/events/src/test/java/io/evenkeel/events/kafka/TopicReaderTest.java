package io.evenkeel.events.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TopicReaderTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Duration SOON = Duration.ofSeconds(10);

    private final List<ConsumerRecord<byte[], byte[]>> log = new CopyOnWriteArrayList<>();
    private final AtomicInteger registryFailures = new AtomicInteger();
    private final AtomicInteger kafkaFailures = new AtomicInteger();
    private final List<LogConsumer> consumers = new CopyOnWriteArrayList<>();
    private final List<String> read = new CopyOnWriteArrayList<>();
    private long uncommitted;
    private TopicReader reader;

    /** Reads {@link #log}. */
    private final class LogConsumer extends MockConsumer<byte[], byte[]> {

        LogConsumer() {
            super("earliest");
            updateBeginningOffsets(Map.of(PARTITION, 0L));
            updateEndOffsets(Map.of(PARTITION, (long) log.size()));
            consumers.add(this);
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            if (kafkaFailures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new KafkaException("broker is gone");
            }
            long next = position(PARTITION);
            log.stream().filter(record -> record.offset() >= next).forEach(this::addRecord);
            return super.poll(Duration.ZERO);
        }
    }

    private final class Listener implements TopicReader.Listener<String> {

        @Override
        public void read(TopicReader.Entry<String> entry) {
            if ("bug".equals(entry.value())) {
                throw new IllegalStateException("a bug");
            }
            read.add(entry.key() + ":" + entry.value() + "@" + entry.appendedAt().toEpochMilli());
        }

        @Override
        public void unreadable(String key, Instant appendedAt) {
            read.add(key + " is unreadable@" + appendedAt.toEpochMilli());
        }
    }

    @BeforeEach
    void start() {
        reader = start(false);
    }

    private TopicReader start(boolean fromEnd) {
        Deserializer<Object> decoder = (_, data) -> data == null ? null : decoded(new String(data, UTF_8));
        EndOffsets endOffsets =
                (_, _) -> CompletableFuture.completedFuture(Map.of(PARTITION, log.size() + uncommitted));
        return new TopicReader("test", fromEnd, LogConsumer::new, endOffsets, decoder)
                .follow(new TopicSpec<>("t", String.class, 1, Map.of()), new Listener())
                .start();
    }

    @AfterEach
    void stop() {
        reader.close();
        assertThat(consumers).allSatisfy(consumer -> assertThat(consumer.closed()).isTrue());
    }

    @Test
    void everyRecordIsReadOnceCaughtUp() throws InterruptedException {
        append("a", "1");
        append("b", "2");
        append("a", null);
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        assertThat(read).containsExactly("a:1@1000", "b:2@1001", "a:null@1002");

        append("a", "3");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        assertThat(read).last().isEqualTo("a:3@1003");
    }

    @Test
    void manyThreadsCanWaitAtOnce() throws InterruptedException {
        append("a", "1");
        Callable<Boolean> waits = () -> reader.awaitCaughtUp(SOON);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(20, waits)))
                    .allSatisfy(answer -> assertThat(answer.get()).isTrue());
        }
    }

    @Test
    void theReaderIsNotCaughtUpBeforeTheEnd() throws InterruptedException {
        uncommitted = 1;
        assertThat(reader.awaitCaughtUp(Duration.ofMillis(300))).isFalse();
        assertThat(reader.caughtUp(PARTITION)).isNotDone();
    }

    @Test
    void unreadableRecordsAreReportedAndSkipped() throws InterruptedException {
        append("a", "poison");
        append("b", "number");
        append("c", "bug");
        append(null, "no key");
        append("d", "1");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        assertThat(read).containsExactly("a is unreadable@1000", "b is unreadable@1001", "c is unreadable@1002",
                " is unreadable@1003", "d:1@1004");
    }

    @Test
    @Tag("slow")
    void afterAnOutageOfTheRegistryItContinuesWhereItStopped() throws InterruptedException {
        append("a", "1");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        registryFailures.set(2);
        append("a", "2");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        assertThat(read).containsExactly("a:1@1000", "a:2@1001");
        assertThat(consumers).hasSize(3);
    }

    @Test
    @Tag("slow")
    void afterAFailureOfKafkaItContinuesWhereItStopped() throws InterruptedException {
        append("a", "1");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        kafkaFailures.set(1);
        append("a", "2");
        assertThat(reader.awaitCaughtUp(SOON)).isTrue();
        assertThat(read).containsExactly("a:1@1000", "a:2@1001");
    }

    @Test
    void fromTheEndOnlyNewRecordsAreRead() {
        reader.close();
        read.clear();
        append("a", "old");
        reader = start(true);
        await().until(() -> !consumers.getLast().assignment().isEmpty());
        append("a", "new");
        await().untilAsserted(() -> assertThat(read).containsExactly("a:new@1001"));
    }

    private Object decoded(String text) {
        if (registryFailures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new RegistryUnavailableException("down");
        }
        if (text.equals("poison")) {
            throw new UndecodableEventException(Reason.BAD_BODY, "poison");
        }
        return text.equals("number") ? Integer.valueOf(7) : text;
    }

    private void append(@Nullable String key, @Nullable String value) {
        long offset = log.size();
        log.add(new ConsumerRecord<>("t", 0, offset, 1_000 + offset, TimestampType.LOG_APPEND_TIME, 0, 0,
                key == null ? null : key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8),
                new RecordHeaders(), Optional.empty()));
    }
}
