package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class DnsAgeTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    private final DnsAge age = new DnsAge(T0);

    @Test
    void anOldAnswerMakesCallsWaitForALookupThatStartedSince() {
        assertThat(age.mustWait(T0.plusSeconds(1))).isFalse();
        assertThat(age.mustWait(T0.plusSeconds(60))).isTrue();

        age.onLookup(T0.plusSeconds(1));
        assertThat(age.mustWait(T0.plusSeconds(60))).isTrue();

        age.onLookup(T0.plusSeconds(60));
        assertThat(age.mustWait(T0.plusSeconds(60))).isFalse();
    }

    @Test
    void nameServersThatAreSlowOrHangDelayCallsOnlyAfterAFreeze() {
        for (int second = 1; second < 20; second++) {
            assertThat(age.mustWait(T0.plusSeconds(second))).isFalse();
        }
        for (int second = 60; second < 80; second++) {
            assertThat(age.mustWait(T0.plusSeconds(second))).isEqualTo(second < 62);
        }
    }

    @Test
    void theClockCountsASuspensionAndNeverGoesBack() {
        var wallMillis = new AtomicLong(T0.toEpochMilli());
        var clock = new SteadyClock(() -> 0, wallMillis::get);

        wallMillis.addAndGet(60_000);
        assertThat(clock.instant()).isEqualTo(T0.plusSeconds(60));

        wallMillis.addAndGet(-3_600_000);
        assertThat(clock.instant()).isEqualTo(T0.plusSeconds(60));
    }
}
