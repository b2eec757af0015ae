package io.evenkeel.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRelease;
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
    private static final OperatorOverride SILENCE = new OperatorOverride.Silence(new OperatorOverride.Terms("1",
            Subject.parse("primary"), Author.verified("ann"), "disk", NOW, new Expiry.At(NOW.plusSeconds(60))));

    private final Topics topics = new Topics();
    private final MockProducer<String, Object> kafka = new MockProducer<>(true, null, new StringSerializer(), TEXT);

    @Test
    void everyRecordGoesToItsTopic() throws InterruptedException {
        try (var book = new KafkaOperatorLog(topics, new EventPublisher(() -> kafka))) {
            book.set(SILENCE);
            book.release(new OverrideRelease(SILENCE.key(), Author.typed("ann"), ""));
            book.give(OperatorCommand.acknowledgement("id", "primary@1", Author.verified("ann"), "I look", NOW));
        }
        assertThat(kafka.history()).extracting(sent -> sent.topic() + " " + sent.key() + " " + sent.partition())
                .containsExactly("evenkeel.overrides.v1 silence/primary#1 0",
                        "evenkeel.overrides.v1 silence/primary#1 0", "evenkeel.operator-commands.v1 id 0");
        assertThat(kafka.history().get(1).value()).isInstanceOf(OverrideRelease.class);
    }

    @Test
    void anOverrideThatKafkaDoesNotAcknowledgeIsNotInForceAndTheMessageSaysSo() {
        try (var book = new KafkaOperatorLog(topics, new EventPublisher(() -> kafka))) {
            kafka.sendException = new TimeoutException("Expiring 1 record(s)");
            assertThatThrownBy(() -> book.set(SILENCE)).isInstanceOf(NotAcknowledgedException.class)
                    .hasMessageContainingAll("Do not rely on it", "Expiring 1 record(s)", "HOLD");
        }
    }
}
