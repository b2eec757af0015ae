package io.evenkeel.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.Expiry;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.events.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class KafkaOperatorLogTest {

    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Serializer<Object> TEXT =
            (_, event) -> event == null ? null : event.toString().getBytes(StandardCharsets.UTF_8);
    private static final StandingOrder SILENCE = new StandingOrder.Silence(new StandingOrder.Terms("1",
            Subject.parse("primary"), Author.verified("ann"), "disk", NOW, new Expiry.At(NOW.plusSeconds(60))));

    private final Topics topics = new Topics();
    private final MockProducer<String, Object> kafka = new MockProducer<>(true, null, new StringSerializer(), TEXT);

    @Test
    void everyOrderGoesToItsTopic() throws InterruptedException {
        try (var book = new KafkaOperatorLog(topics, new EventPublisher(() -> kafka))) {
            book.set(SILENCE);
            book.release(new OrderRelease(SILENCE.key(), Author.typed("ann"), ""));
            book.give(OneTimeOrder.acknowledgement("id", "primary@1", Author.verified("ann"), "I look", NOW));
        }
        assertThat(kafka.history()).extracting(sent -> sent.topic() + " " + sent.key() + " " + sent.partition())
                .containsExactly("evenkeel.standing-orders.v1 silence/primary#1 0",
                        "evenkeel.standing-orders.v1 silence/primary#1 0", "evenkeel.one-time-orders.v1 id 0");
        assertThat(kafka.history().get(1).value()).isInstanceOf(OrderRelease.class);
    }

    @Test
    void anOrderThatKafkaDoesNotAcknowledgeIsNotInForceAndTheMessageSaysSo() {
        try (var book = new KafkaOperatorLog(topics, new EventPublisher(() -> kafka))) {
            kafka.sendException = new TimeoutException("Expiring 1 record(s)");
            assertThatThrownBy(() -> book.set(SILENCE)).isInstanceOf(NotAcknowledgedException.class)
                    .hasMessageContainingAll("Do not rely on it", "Expiring 1 record(s)", "HOLD");
        }
    }
}
