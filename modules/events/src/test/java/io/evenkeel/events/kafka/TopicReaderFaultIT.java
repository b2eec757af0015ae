package io.evenkeel.events.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.Topics;
import io.evenkeel.events.testing.RealParts;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Following a topic on a real broker. */
@Tag("slow")
final class TopicReaderFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    void aRecordBehindAnOpenTransactionIsWaitedFor() throws Exception {
        var topic = new Topics(SharedKafka.topicPrefix()).overrides();
        var hold = new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse("shop"),
                Author.verified("anna"), "maintenance", Instant.EPOCH, Expiry.never()), false);
        var read = new CopyOnWriteArrayList<OperatorOverride>();
        try (var parts = RealParts.start(directory.resolve("parts"))) {
            parts.createTopics(List.of(topic));
            var settings = parts.kafka().transactionalProducer("other", "other");
            try (var other = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
                    var reader = TopicReader.fromBeginning(parts.kafka(), "reader", parts.serdes().deserializer())) {
                reader.follow(topic.carrying(OperatorOverride.class), entry -> read.add(entry.value())).start();
                other.initTransactions();
                other.beginTransaction();
                var _ = other.send(new ProducerRecord<>(topic.name(), 0, "hold/*#1".getBytes(UTF_8), null));
                other.flush();
                parts.send(topic, hold);

                var caughtUp = reader.caughtUp(new TopicPartition(topic.name(), 0));
                await().during(Duration.ofSeconds(1)).until(() -> !caughtUp.isDone());
                assertThat(read).isEmpty();
                other.abortTransaction();

                assertThat(caughtUp).succeedsWithin(LIMIT);
                assertThat(read).extracting(override -> override.subject().toString()).containsExactly("shop");
                // Now the topic ends with the marker of a transaction, which is no record.
                assertThat(reader.awaitCaughtUp(LIMIT)).isTrue();
            }
        }
    }
}
