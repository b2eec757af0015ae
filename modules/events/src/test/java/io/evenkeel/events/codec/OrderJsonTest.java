package io.evenkeel.events.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import io.evenkeel.events.AppendTime;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.serde.EventSerdes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Orders need no schema registry. */
class OrderJsonTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    static Stream<Object> orders() {
        return Stream.of(new StandingOrder("3f9a", Kind.HOLD, "primary", "ann", "a \"disk\"", T0, T0.plusSeconds(60)),
                new StandingOrder("3f9b", Kind.DISARM, "*", "ann", "", T0, Instant.MAX),
                StandingOrder.brakeRelease("ann", "fixed", T0), new OneTimeOrder("order-1", OneTimeOrder.Kind.APPROVE,
                        "inc-1", "search", "ann", "looked", T0, T0.plusSeconds(60), 12));
    }

    @ParameterizedTest
    @MethodSource("orders")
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
                new StandingOrder("a", Kind.HOLD, "primary", "ann", "upgrade", slow, slow.plus(Duration.ofMinutes(10))),
                T0);
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)).minusMillis(1))).isTrue();
        assertThat(hold.activeAt(T0.plus(Duration.ofMinutes(10)))).isFalse();
    }

    @Test
    void anOrderOfANewerVersionIsUndecodable() {
        var newer = "{\"id\":\"a\",\"kind\":\"FREEZE\",\"sentAt\":\"2026-11-22T10:00:00Z\"}".getBytes(UTF_8);
        assertThatThrownBy(() -> OrderJson.read(newer)).isInstanceOf(UndecodableEventException.class)
                .hasMessageContaining("FREEZE");
        assertThatThrownBy(() -> OrderJson.read("{".getBytes(UTF_8))).isInstanceOf(UndecodableEventException.class);
    }
}
