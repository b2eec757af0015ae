package io.evenkeel.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.evenkeel.events.AppendTime;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.registry.RegistryServer;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.events.testing.SampleEvents;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes on a topic of events are an event that can be passed on, or a dead letter. */
class EventFuzz {

    /** The value of a record, whatever its topic: the schema id selects the decoder. */
    private static final String TOPIC = new Topics().decisionInputs().name();
    private static final RegistryServer REGISTRY = new RegistryServer();
    private static final EventSerdes SERDES =
            new EventSerdes(Map.of("schema.registry.url", REGISTRY.url(), "auto.register.schemas", "true"));
    private static final Serializer<Object> ENCODER = SERDES.serializer();
    private static final Deserializer<Object> DECODER = SERDES.deserializer();
    private static final List<byte[]> SAMPLES =
            SampleEvents.events().stream().map(event -> ENCODER.serialize(TOPIC, event)).toList();

    static Stream<Arguments> samples() {
        return SAMPLES.stream().map(bytes -> Arguments.of((Object) bytes));
    }

    @MethodSource("samples")
    @FuzzTest
    void bytesAreAnEventOrADeadLetter(byte @NotNull [] value) {
        if (hasUnknownSchema(value)) {
            return;
        }
        Object event;
        try {
            event = DECODER.deserialize(TOPIC, value);
        } catch (UndecodableEventException _) {
            return;
        }
        var passedOn = ENCODER.serialize(TOPIC, AppendTime.applied(event, SampleEvents.T0));
        assertThat(DECODER.deserialize(TOPIC, passedOn)).hasSameClassAs(event);
    }

    /** Each one would cost a call to the registry. */
    private static boolean hasUnknownSchema(byte[] value) {
        return value.length >= 5 && value[0] == 0
                && SAMPLES.stream().noneMatch(sample -> Arrays.equals(sample, 0, 5, value, 0, 5));
    }
}
