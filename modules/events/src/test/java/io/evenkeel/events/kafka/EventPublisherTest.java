package io.evenkeel.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.testing.SampleEvents;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class EventPublisherTest {

    private static final Serializer<Object> TEXT =
            (_, event) -> event == null ? null : event.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8);

    private final Topics topics = new Topics();

    @Test
    void anEventIsPublishedWithItsKeyAndPartition() {
        var kafka = kafka(true, TEXT);
        try (var publisher = new EventPublisher(() -> kafka)) {
            assertThat(publisher.send(topics.targets(), SampleEvents.target()).toCompletableFuture()).isCompleted();
            assertThat(publisher.send(topics.probeResults().carrying(Tick.class), "w", 7, new Tick("w", 1))
                    .toCompletableFuture()).isCompleted();
            assertThat(publisher.sendTombstone(topics.overrides(), "hold/a", 0).toCompletableFuture()).isCompleted();
        }
        assertThat(kafka.history()).extracting(sent -> sent.key() + " " + sent.partition())
                .containsExactly("search-eu/data-1 " + Partitioning.SPREAD.forCluster(SampleEvents.CLUSTER), "w 7",
                        "hold/a 0");
        assertThat(kafka.history().getLast().value()).isNull();
    }

    @Test
    void aFailedRecordIsCountedAndReported() {
        var kafka = kafka(false, TEXT);
        try (var publisher = new EventPublisher(() -> kafka)) {
            var sent = publisher.send(topics.targets(), SampleEvents.target()).toCompletableFuture();
            assertThat(sent).isNotDone();
            kafka.errorNext(new TimeoutException("30 s"));
            assertThat(sent).failsWithin(Duration.ofSeconds(1))
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOf(TimeoutException.class);
            assertThat(publisher.failures()).isEqualTo(1);
        }
    }

    @Test
    void anEventThatCantBeSerializedIsCountedAndReported() {
        var kafka = kafka(true, (_, _) -> {
            throw new SerializationException("no schema");
        });
        try (var publisher = new EventPublisher(() -> kafka)) {
            assertThat(publisher.send(topics.targets(), SampleEvents.target()).toCompletableFuture())
                    .isCompletedExceptionally();
            assertThat(publisher.failures()).isEqualTo(1);
        }
    }

    /** Kafka's producer stays broken after this, so an agent would deliver nothing until its restart. */
    @Test
    void aNewProducerReplacesOneWhoseCredentialsWereRejected() {
        var broken = kafka(true, TEXT);
        broken.sendException = new KafkaException("in an error state", new SaslAuthenticationException("no"));
        var working = kafka(true, TEXT);
        var producers = new ArrayDeque<Producer<String, Object>>(List.of(broken, working));
        try (var publisher = new EventPublisher(producers::removeFirst, Duration.ZERO)) {
            assertThat(publisher.send(topics.targets(), SampleEvents.target()).toCompletableFuture())
                    .isCompletedExceptionally();
            assertThat(publisher.send(topics.targets(), SampleEvents.target()).toCompletableFuture()).isCompleted();
        }
        await().until(broken::closed);
        assertThat(working.history()).hasSize(1);
    }

    /** When a broker returns, one thread may still wait in a producer that the timeout of another one has ended. */
    @Test
    void anEventThatWaitsInAReplacedProducerGoesToTheNewOne() {
        var meanwhile = new ArrayDeque<Runnable>();
        var old = kafka(false, (topic, event) -> {
            Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
            return TEXT.serialize(topic, event);
        });
        var working = kafka(true, TEXT);
        var producers = new ArrayDeque<Producer<String, Object>>(List.of(old, working));
        try (var publisher = new EventPublisher(producers::removeFirst, Duration.ZERO)) {
            var _ = publisher.sendTombstone(topics.overrides(), "times out", 0);
            meanwhile.add(() -> {
                old.errorNext(new TimeoutException("15 s"));
                var _ = publisher.sendTombstone(topics.overrides(), "renews", 0);
                throw new KafkaException("Producer closed while send in progress");
            });

            assertThat(publisher.sendTombstone(topics.overrides(), "waits", 0).toCompletableFuture()).isCompleted();
        }
        assertThat(working.history()).extracting(ProducerRecord::key).containsExactly("renews", "waits");
    }

    private static MockProducer<String, Object> kafka(boolean answersAtOnce, Serializer<Object> serializer) {
        return new MockProducer<>(answersAtOnce, null, new StringSerializer(), serializer);
    }
}
