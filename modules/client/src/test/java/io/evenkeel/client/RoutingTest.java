package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutingTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    private static final Duration WINDOW = Duration.ofMinutes(2);

    private final ClusterRouting routing =
            new ClusterRouting("service", Map.of("primary", "p", "standby", "s"), WINDOW);
    private final Routing byName = new NameRouting("service", WINDOW);

    @BeforeEach
    void resolveBothClusters() throws Exception {
        routing.onAddresses("p", addresses(1), T0);
        routing.onAddresses("s", addresses(2), T0);
    }

    @ParameterizedTest
    @CsvSource({"119, false, false", "120, false, true", "1, true, true"})
    void dnsLeadsBackAfterTheWindowOrFromAClusterThatHasOnlyFailed(int seconds, boolean hasOnlyFailed, boolean isSwitch)
            throws Exception {
        for (var rules : List.of(routing, byName)) {
            assertThat(isSwitch(rules, 0, 1)).isFalse();
            assertThat(isSwitch(rules, 0, 2)).isTrue();
            rules.onAddresses("service", addresses(1), T0.plusSeconds(seconds));

            assertThat(rules.update(hasOnlyFailed, T0.plusSeconds(seconds))).isEqualTo(isSwitch);
        }
    }

    @Test
    void aGradualChangeIsASwitchWhenNoOldAddressIsLeft() throws Exception {
        for (var rules : List.of(routing, byName)) {
            isSwitch(rules, 0, 1);

            assertThat(isSwitch(rules, 0, 1, 2)).isFalse();
            assertThat(isSwitch(rules, 0, 2)).isTrue();
        }
    }

    @Test
    void aLoadBalancerThatReplacesItsAddressesIsNoSwitch() throws Exception {
        activeAfter(0, 1);
        assertThat(isSwitch(routing, 1, 3)).isFalse();
        routing.onAddresses("p", addresses(3), T0);

        assertThat(isSwitch(routing, 2, 3)).isFalse();
        assertThat(routing.addressesOf("primary")).isEqualTo(addresses(3));
    }

    @ParameterizedTest
    @CsvSource({"60, standby", "301, primary"})
    void remembersTheRecentAddressesOfACluster(int seconds, String active) throws Exception {
        activeAfter(0, 1);
        routing.onAddresses("s", addresses(4), T0.plusSeconds(seconds));

        assertThat(activeAfter(seconds, 2)).isEqualTo(active);
    }

    @Test
    void aNameThatMatchesBothOrNoClusterChangesNothing() throws Exception {
        assertThat(activeAfter(0, 9)).isNull();
        assertThat(routing.problem()).contains("neither");
        assertThat(activeAfter(1, 2)).isEqualTo("standby");
        assertThat(routing.problem()).isNull();
        assertThat(activeAfter(2, 1, 2)).isEqualTo("standby");
        assertThat(routing.problem()).contains("both");
    }

    private String activeAfter(int seconds, int... answer) throws UnknownHostException {
        isSwitch(routing, seconds, answer);
        return routing.active();
    }

    private static boolean isSwitch(Routing rules, int seconds, int... answer) throws UnknownHostException {
        rules.onAddresses("service", addresses(answer), T0.plusSeconds(seconds));
        return rules.update(false, T0.plusSeconds(seconds));
    }

    private static Set<InetAddress> addresses(int... lastBytes) throws UnknownHostException {
        var addresses = new HashSet<InetAddress>();
        for (int last : lastBytes) {
            addresses.add(InetAddress.getByAddress(new byte[]{10, 0, 0, (byte) last}));
        }
        return addresses;
    }
}
