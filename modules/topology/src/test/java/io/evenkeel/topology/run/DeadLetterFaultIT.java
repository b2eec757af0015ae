package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.events.testing.RealParts;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dead letters of a Streams application on a real broker. */
@Tag("slow")
final class DeadLetterFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final byte BAD = 1;
    private static final byte OUTAGE = 2;

    @TempDir
    Path directory;

    /** Throws for each bad record. At the first outage it ends its thread, which aborts the transaction. */
    private static final class Rules extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
        private final AtomicInteger outages;

        private Rules(AtomicInteger outages) {
            this.outages = outages;
        }

        @Override
        public void process(Record<byte[], byte[]> record) {
            if (record.value()[0] == BAD) {
                throw new IllegalStateException("boom");
            }
            if (outages.incrementAndGet() == 1) {
                throw new RegistryUnavailableException("down", new java.io.IOException("refused"));
            }
        }
    }

    @Test
    void deadLettersAreInTheTransactionOfTheTask() throws Exception {
        try (var parts = RealParts.start(directory.resolve("parts"))) {
            parts.createTopics(TOPICS.all());
            write(parts, BAD, OUTAGE);
            var outages = new AtomicInteger();
            try (var streams = streams(parts,
                    new Topology()
                            .addSource("read", new ByteArrayDeserializer(), new ByteArrayDeserializer(),
                                    TOPICS.operatorCommands().name())
                            .addProcessor("rules", () -> new Rules(outages), "read"))) {
                streams.start();
                await().atMost(LIMIT)
                        .untilAsserted(
                                () -> assertThat(parts.read(TOPICS.deadLetters())).singleElement().satisfies(letter -> {
                                    assertThat(letter.key()).containsExactly(7);
                                    assertThat(letter.value()).containsExactly(BAD);
                                    assertThat(letter.headers().lastHeader(DeadLetters.REASON).value()).asString()
                                            .isEqualTo(DeadLetters.RULE_ERROR);
                                }));
                assertThat(outages).as("the first transaction was aborted").hasValue(2);
                assertThat(writtenDeadLetters(parts)).as("dead letters that were written, aborted ones included")
                        .isEqualTo(2);
            }
        }
    }

    private StreamsRunner streams(RealParts parts, Topology topology) {
        var settings = new StreamsSettings(TOPICS.prefix() + "letters", directory.resolve("state").toString(), 1,
                Map.of("bootstrap.servers", parts.kafka().bootstrapServers(), "commit.interval.ms", "3000"),
                TOPICS.deadLetters(), TopologyMeters.unread());
        return new StreamsRunner(topology, settings, error -> {
            throw new AssertionError(error);
        });
    }

    private static void write(RealParts parts, byte... values) throws Exception {
        try (var producer = new KafkaProducer<>(parts.kafka().producer("test-writer"), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (byte value : values) {
                producer.send(
                        new ProducerRecord<>(TOPICS.operatorCommands().name(), 0, new byte[]{7}, new byte[]{value}))
                        .get();
            }
        }
    }

    private static int writtenDeadLetters(RealParts parts) {
        var settings = parts.kafka().reader("uncommitted");
        settings.put("isolation.level", "read_uncommitted");
        try (var reader = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = reader.partitionsFor(TOPICS.deadLetters().name())
                    .stream()
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            int count = 0;
            for (int empty = 0; empty < 3;) {
                int found = reader.poll(Duration.ofMillis(300)).count();
                count += found;
                empty = found == 0 ? empty + 1 : 0;
            }
            return count;
        }
    }
}
