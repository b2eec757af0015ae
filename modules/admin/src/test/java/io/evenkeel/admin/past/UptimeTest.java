package io.evenkeel.admin.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UptimeTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    private final Uptime uptime = new Uptime();

    private void add(int second, ClusterState state) {
        uptime.add(T0.plusSeconds(second),
                new ClusterStatus(new ClusterId("primary"), state, T0, 1, "", Voters.NONE, null, null));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void itAgreesWithALookAtEachSecond(long seed) {
        var random = new Random(seed);
        var seconds = new ClusterState[20_000];
        for (int at = 0; at < 19_000; at += random.nextInt(500)) {
            var state = List.of(ClusterState.HEALTHY, ClusterState.FAILED, ClusterState.UNKNOWN).get(random.nextInt(3));
            add(at, state);
            Arrays.fill(seconds, at, at + (int) Uptime.VALID_FOR.toSeconds(), state);
        }
        var period = Arrays.asList(seconds).subList(777, 19_777);
        int failed = Collections.frequency(period, ClusterState.FAILED);

        assertThat(uptime.between(T0.plusSeconds(777), T0.plusSeconds(19_777))).isEqualTo(
                new Uptime.Total(Duration.ofSeconds(failed + Collections.frequency(period, ClusterState.HEALTHY)),
                        Duration.ofSeconds(failed)));
    }

    @Test
    void aClusterThatNeverStopsFlappingLosesItsOldestPast() {
        IntStream.range(0, 50_000)
                .forEach(second -> add(second, second % 2 == 0 ? ClusterState.FAILED : ClusterState.HEALTHY));

        assertThat(uptime.between(T0, T0.plusSeconds(50_000)).measured()).hasSeconds(9_999);
    }

    @Test
    void anOutageCountsFromItsFirstFailureAlsoIfItIsReadTwice() {
        var failed = new ClusterStatus(new ClusterId("primary"), ClusterState.FAILED, T0.plusSeconds(60), 2, "",
                Voters.NONE, null, T0.plusSeconds(50));
        add(0, ClusterState.HEALTHY);
        uptime.add(T0.plusSeconds(60), failed);
        uptime.add(T0.plusSeconds(60), failed);

        assertThat(uptime.between(T0, T0.plusSeconds(70)).outage()).hasSeconds(20);
    }

    @Test
    void anOutageThatWasEvaluatedLateKeepsItsOwnLength() {
        var primary = new ClusterId("primary");
        add(0, ClusterState.HEALTHY);
        uptime.add(T0.plusSeconds(100), new ClusterStatus(primary, ClusterState.FAILED, T0.plusSeconds(15), 2, "",
                Voters.NONE, null, T0.plusSeconds(10)));
        uptime.add(T0.plusSeconds(101),
                new ClusterStatus(primary, ClusterState.HEALTHY, T0.plusSeconds(35), 3, "", Voters.NONE, null, null));

        assertThat(uptime.between(T0, T0.plusSeconds(200)).outage()).hasSeconds(25);
    }
}
