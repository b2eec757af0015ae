package io.evenkeel.events.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.events.AppendTime;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.serde.EventSerdes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Overrides and operator commands need no schema registry. */
class OperatorJsonTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    static Stream<Object> overrides() {
        return Stream.of(
                new OperatorOverride.Hold(new OperatorOverride.Terms("3f9a", Subject.parse("primary"),
                        Author.verified("ann"), "a \"disk\"", T0, new Expiry.At(T0.plusSeconds(60))), false),
                new OperatorOverride.Disarm(new OperatorOverride.Terms("3f9b", Subject.everything(),
                        Author.verified("ann"), "", T0, Expiry.never())),
                new OperatorOverride.Hold(new OperatorOverride.Terms("3f9c", Subject.parse("primary"),
                        Author.verified("ann"), "", T0, new Expiry.At(T0.plusSeconds(60))), true),
                new OperatorOverride.Hold(new OperatorOverride.Terms(null, Subject.everything(), Author.verified("ann"),
                        "", T0, Expiry.never()), false),
                new OverrideRelease("hold/*", Author.typed("ann"), "fixed"),
                new OverrideRelease("disarm/search#3f9d", Author.verified("ann"), "fixed"));
    }

    static Stream<Object> operatorCommands() {
        var forced = List.of(GateName.HOLD);
        return Stream
                .<Instruction>of(new Instruction.Approve("inc-1", "search", 12L),
                        new Instruction.Approve("inc-1", "search", null), new Instruction.Acknowledge("inc-1"),
                        new Instruction.Note("requested to retire old"), new Instruction.Resume(Subject.everything()),
                        new Instruction.Unblock("inc-1", "search", List.of(GateName.WRITE_ATTEMPTS)),
                        new Instruction.Switch("inc-1", "search", "standby", forced, Duration.ofMinutes(2)),
                        new Instruction.Replace("inc-1", "primary/d1", "i-1", forced, Duration.ofHours(4)))
                .map(instruction -> new OperatorCommand("command-1", instruction, Author.verified("ann"), "looked", T0,
                        T0.plusSeconds(60)));
    }

    @ParameterizedTest
    @MethodSource({"overrides", "operatorCommands"})
    void aRecordIsWrittenAndReadWhileTheRegistryIsAway(Object event) {
        try (var serdes = new EventSerdes(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            var bytes = serdes.serializer().serialize("evenkeel.overrides.v1", event);
            assertThat(serdes.deserializer().deserialize("evenkeel.overrides.v1", bytes)).isEqualTo(event);
        }
    }

    @Test
    void anOverrideOfASlowClockLastsAsLongAsItSays() {
        var slow = T0.minus(Duration.ofMinutes(15));
        var hold = (OperatorOverride) AppendTime.applied(new OperatorOverride.Hold(
                new OperatorOverride.Terms("a", Subject.parse("primary"), Author.verified("ann"), "upgrade", slow,
                        new Expiry.At(slow.plus(Duration.ofMinutes(10)))),
                false), T0);
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)).minusMillis(1))).isTrue();
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT9223372036854775807S", "PT-9223372036854775807S", "P300000000000D"})
    void anOverrideThatWouldOverflowTheTimeIsUndecodable(String lasts) {
        var json = "{\"kind\":\"HOLD\",\"sentAt\":\"2026-11-22T10:00:00Z\",\"lasts\":\"" + lasts + "\"}";
        assertThatThrownBy(() -> OperatorJson.read(json.getBytes(UTF_8))).isInstanceOf(UndecodableEventException.class);
    }

    @Test
    void aRecordOfANewerVersionIsUndecodable() {
        var newer = "{\"id\":\"a\",\"kind\":\"FREEZE\",\"sentAt\":\"2026-11-22T10:00:00Z\"}".getBytes(UTF_8);
        assertThatThrownBy(() -> OperatorJson.read(newer)).isInstanceOf(UndecodableEventException.class)
                .hasMessageContaining("FREEZE");
        assertThatThrownBy(() -> OperatorJson.read("{".getBytes(UTF_8))).isInstanceOf(UndecodableEventException.class);
    }

    @Test
    void anOverrideOfAnotherProgramIsNotVerifiedUnlessItSaysSo() {
        byte[] json = """
                {"kind": "HOLD", "subject": "primary", "by": "ann", "sentAt": "2026-11-22T10:00:00Z"}"""
                .getBytes(StandardCharsets.UTF_8);

        assertThat(((OperatorOverride) OperatorJson.read(json)).by()).isEqualTo(Author.typed("ann"));
    }
}
