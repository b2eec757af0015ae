package io.evenkeel.core.confirmation;

import static io.evenkeel.core.probe.FailureReason.CONNECT_REFUSED;
import static io.evenkeel.core.probe.FailureReason.READ_TIMEOUT;
import static io.evenkeel.core.probe.FailureReason.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.probe.FailureReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ConfirmationRoundTest {

    /** nanoTime can have any value. */
    private static final long T0 = -2_000_000_000L;

    @Test
    void refusalsAreAskedAgainAt0And250And500Milliseconds() {
        assertThat(starts(ConfirmationRound.afterFailure(CONNECT_REFUSED, T0), CONNECT_REFUSED, 1)).containsExactly(0L,
                250L, 500L);
        assertThat(starts(ConfirmationRound.afterFailure(RESET, T0), RESET, 1)).containsExactly(0L, 250L, 500L);
    }

    @Test
    void otherFailuresAreProbedThreeTimesOneSecondApart() {
        assertThat(starts(ConfirmationRound.afterFailure(READ_TIMEOUT, T0), READ_TIMEOUT, 1)).containsExactly(1000L,
                2000L, 3000L);
    }

    @Test
    void aSlowProbeDelaysTheNext() {
        assertThat(starts(ConfirmationRound.afterFailure(CONNECT_REFUSED, T0), CONNECT_REFUSED, 300))
                .containsExactly(0L, 300L, 600L);
    }

    @Test
    void afterADroppedConnectionThreeProbesFollow() {
        assertThat(starts(ConfirmationRound.afterDrop(T0), CONNECT_REFUSED, 1)).containsExactly(0L, 250L, 500L);
    }

    @Test
    void afterADroppedConnectionATimeoutMakesTheRoundRelaxed() {
        assertThat(starts(ConfirmationRound.afterDrop(T0), READ_TIMEOUT, 3000)).containsExactly(0L, 4000L, 7000L,
                10_000L);
    }

    @Test
    void aRefusedConnectionMakesARelaxedRoundPrompt() {
        var round = ConfirmationRound.afterFailure(READ_TIMEOUT, T0);
        round.failed(READ_TIMEOUT, at(1000), at(1500));

        round.failed(CONNECT_REFUSED, at(2000), at(2001));

        assertThat(starts(round, CONNECT_REFUSED, 1)).containsExactly(2250L, 2500L);
    }

    @Test
    void onlyADroppedConnectionCanBeAFalseAlarm() {
        assertThat(ConfirmationRound.afterFailure(RESET, T0).hasNoFailure()).isFalse();
        var round = ConfirmationRound.afterDrop(T0);
        assertThat(round.hasNoFailure()).isTrue();

        round.failed(RESET, T0, T0);

        assertThat(round.hasNoFailure()).isFalse();
    }

    /** Start times of probes that all fail in the same way, in milliseconds since T0. */
    private static List<Long> starts(ConfirmationRound round, FailureReason seen, long takesMillis) {
        var starts = new ArrayList<Long>();
        long now = T0;
        while (!round.isFinished()) {
            long start = Math.max(now, round.nextAt());
            starts.add(TimeUnit.NANOSECONDS.toMillis(start - T0));
            now = start + TimeUnit.MILLISECONDS.toNanos(takesMillis);
            round.failed(seen, start, now);
        }
        return starts;
    }

    private static long at(long millis) {
        return T0 + TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
