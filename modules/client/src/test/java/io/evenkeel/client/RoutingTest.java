package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutingTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    private final Routing routing =
            new Routing("service", Map.of("primary", "p", "standby", "s"), Duration.ofMinutes(2));

    @Test
    void followsAStateFor30Seconds() {
        routing.onState(new ServiceState("standby", 1, true, T0), T0);

        assertThat(routing.hostToResolve(T0.plusSeconds(30))).isEqualTo("s");
        assertThat(routing.hostToResolve(T0.plusSeconds(31))).isEqualTo("service");
    }

    @ParameterizedTest
    @CsvSource({"standby, false", "unknown, true"})
    void followsDnsIfRoute53DecidesOrTheClusterIsUnknown(String active, boolean isDecidedByEvenkeel) {
        routing.onState(new ServiceState(active, 1, isDecidedByEvenkeel, T0), T0);

        assertThat(routing.hostToResolve(T0)).isEqualTo("service");
    }

    @ParameterizedTest
    @CsvSource({"10, s", "31, p"})
    void aLowerVersionCountsOnlyAfterTheHigherOneHasExpired(int seconds, String host) {
        var later = T0.plusSeconds(seconds);
        routing.onState(new ServiceState("standby", 2, true, T0), T0);
        routing.onState(new ServiceState("primary", 1, true, later), later);

        assertThat(routing.hostToResolve(later)).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource({"service, 119, STALE", "service, 120, OTHER_CLUSTER", "p, 1, OTHER_CLUSTER"})
    void onlyKafkaLeadsBackWithinTheWindow(String host, int seconds, Routing.Answer expected) throws Exception {
        routing.onAddresses("p", addresses(1), T0);
        routing.onAddresses("s", addresses(2), T0);

        assertThat(routing.onAddresses(host, addresses(1), T0.plusSeconds(seconds))).isEqualTo(expected);
    }

    @Test
    void aGradualChangeIsASwitchWhenNoOldAddressIsLeft() throws Exception {
        routing.onAddresses("service", addresses(1), T0);

        assertThat(routing.onAddresses("service", addresses(1, 2), T0)).isEqualTo(Routing.Answer.SAME_CLUSTER);
        assertThat(routing.onAddresses("service", addresses(2), T0)).isEqualTo(Routing.Answer.OTHER_CLUSTER);
    }

    private static Set<InetAddress> addresses(int... lastBytes) throws UnknownHostException {
        var addresses = new HashSet<InetAddress>();
        for (int last : lastBytes) {
            addresses.add(InetAddress.getByAddress(new byte[]{10, 0, 0, (byte) last}));
        }
        return addresses;
    }
}
