package io.evenkeel.events.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.Expiry;
import io.evenkeel.core.order.Instruction;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.StandingOrder;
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

/** Orders need no schema registry. */
class OrderJsonTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    static Stream<Object> orders() {
        return Stream.of(
                new StandingOrder.Hold(new StandingOrder.Terms("3f9a", Subject.parse("primary"), Author.verified("ann"),
                        "a \"disk\"", T0, new Expiry.At(T0.plusSeconds(60))), false),
                new StandingOrder.Disarm(new StandingOrder.Terms("3f9b", Subject.everything(), Author.verified("ann"),
                        "", T0, Expiry.never())),
                new StandingOrder.Hold(new StandingOrder.Terms("3f9c", Subject.parse("primary"), Author.verified("ann"),
                        "", T0, new Expiry.At(T0.plusSeconds(60))), true),
                new StandingOrder.Hold(new StandingOrder.Terms(null, Subject.everything(), Author.verified("ann"), "",
                        T0, Expiry.never()), false),
                new OrderRelease("hold/*", Author.typed("ann"), "fixed"),
                new OrderRelease("disarm/search#3f9d", Author.verified("ann"), "fixed"));
    }

    static Stream<Object> oneTimeOrders() {
        var forced = List.of(GateName.HOLD);
        return Stream
                .<Instruction>of(new Instruction.Approve("inc-1", "search", 12L),
                        new Instruction.Approve("inc-1", "search", null), new Instruction.Acknowledge("inc-1"),
                        new Instruction.Note("ordered to retire old"), new Instruction.Resume(Subject.everything()),
                        new Instruction.Unblock("inc-1", "search", List.of(GateName.WRITE_ATTEMPTS)),
                        new Instruction.Switch("inc-1", "search", "standby", forced, Duration.ofMinutes(2)),
                        new Instruction.Replace("inc-1", "primary/d1", "i-1", forced, Duration.ofHours(4)))
                .map(instruction -> new OneTimeOrder("order-1", instruction, Author.verified("ann"), "looked", T0,
                        T0.plusSeconds(60)));
    }

    @ParameterizedTest
    @MethodSource({"orders", "oneTimeOrders"})
    void anOrderIsWrittenAndReadWhileTheRegistryIsAway(Object order) {
        try (var serdes = new EventSerdes(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            var bytes = serdes.serializer().serialize("evenkeel.standing-orders.v1", order);
            assertThat(serdes.deserializer().deserialize("evenkeel.standing-orders.v1", bytes)).isEqualTo(order);
        }
    }

    @Test
    void anOrderOfASlowClockLastsAsLongAsItSays() {
        var slow = T0.minus(Duration.ofMinutes(15));
        var hold = (StandingOrder) AppendTime.applied(
                new StandingOrder.Hold(new StandingOrder.Terms("a", Subject.parse("primary"), Author.verified("ann"),
                        "upgrade", slow, new Expiry.At(slow.plus(Duration.ofMinutes(10)))), false),
                T0);
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)).minusMillis(1))).isTrue();
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT9223372036854775807S", "PT-9223372036854775807S", "P300000000000D"})
    void anOrderThatWouldOverflowTheTimeIsUndecodable(String lasts) {
        var order = "{\"kind\":\"HOLD\",\"sentAt\":\"2026-11-22T10:00:00Z\",\"lasts\":\"" + lasts + "\"}";
        assertThatThrownBy(() -> OrderJson.read(order.getBytes(UTF_8))).isInstanceOf(UndecodableEventException.class);
    }

    @Test
    void anOrderOfANewerVersionIsUndecodable() {
        var newer = "{\"id\":\"a\",\"kind\":\"FREEZE\",\"sentAt\":\"2026-11-22T10:00:00Z\"}".getBytes(UTF_8);
        assertThatThrownBy(() -> OrderJson.read(newer)).isInstanceOf(UndecodableEventException.class)
                .hasMessageContaining("FREEZE");
        assertThatThrownBy(() -> OrderJson.read("{".getBytes(UTF_8))).isInstanceOf(UndecodableEventException.class);
    }

    @Test
    void anOrderOfAnotherProgramIsNotVerifiedUnlessItSaysSo() {
        byte[] json = """
                {"kind": "HOLD", "subject": "primary", "by": "ann", "sentAt": "2026-11-22T10:00:00Z"}"""
                .getBytes(StandardCharsets.UTF_8);

        assertThat(((StandingOrder) OrderJson.read(json)).by()).isEqualTo(Author.typed("ann"));
    }
}
