package io.evenkeel.probe.reliability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PauseDetectorTest {

    // Near the end of the range, since monotonic times may overflow.
    private static final long START = Long.MAX_VALUE - Duration.ofSeconds(3).toNanos();

    private final PauseDetector pauses = new PauseDetector(START);
    private long now = START;

    @Test
    void anAgentThatRunsHasNoPauses() {
        beatFor(Duration.ofSeconds(10));

        assertThat(pauses.within(START, now)).isZero();
    }

    @Test
    void aPauseCountsForEachProbeThatSpansIt() {
        beatFor(Duration.ofSeconds(1));
        long before = now;
        stop(Duration.ofMillis(4200));
        long after = now;
        beatFor(Duration.ofSeconds(1));

        assertThat(pauses.within(before, now)).isEqualTo(Duration.ofMillis(4200));
        assertThat(pauses.within(START, before)).isZero();
        assertThat(pauses.within(after, now)).isZero();
        assertThat(pauses.within(before + Duration.ofSeconds(4).toNanos(), now)).isEqualTo(Duration.ofMillis(200));
    }

    @Test
    void aPauseCountsBeforeTheLoopNoticesIt() {
        beatFor(Duration.ofSeconds(1));
        long before = now;

        assertThat(pauses.within(before, before + Duration.ofSeconds(3).toNanos())).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void severalPausesAddUp() {
        stop(Duration.ofSeconds(1));
        beatFor(Duration.ofSeconds(1));
        stop(Duration.ofSeconds(2));

        assertThat(pauses.within(START, now)).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void aLateTimerIsNoPause() {
        stop(PauseDetector.BEAT.plus(PauseDetector.TOLERANCE));

        assertThat(pauses.within(START, now)).isZero();
    }

    private void beatFor(Duration time) {
        for (long beats = time.dividedBy(PauseDetector.BEAT); beats > 0; beats--) {
            stop(PauseDetector.BEAT);
        }
    }

    private void stop(Duration time) {
        now += time.toNanos();
        pauses.beat(now);
    }
}
