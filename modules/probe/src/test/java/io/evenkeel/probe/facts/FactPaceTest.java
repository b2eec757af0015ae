package io.evenkeel.probe.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FactPaceTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final FactPace pace = new FactPace();

    @Test
    void factsAreReadMoreOftenAfterANodeHasStartedToFail() {
        assertThat(pace.next(0, 0)).isEqualTo(FactPace.USUAL);
        assertThat(pace.failed("d1", 0)).isTrue();
        assertThat(pace.failed("d1", 1)).as("it fails already").isFalse();
        assertThat(pace.next(MINUTE, 0)).isEqualTo(FactPace.SUSPECT);
        assertThat(pace.next(3 * MINUTE, 0)).as("it is known to be down by now").isEqualTo(FactPace.USUAL);
        pace.failed("d2", 3 * MINUTE);
        assertThat(pace.next(3 * MINUTE, 0)).isEqualTo(FactPace.SUSPECT);
        pace.succeeded("d2");
        assertThat(pace.next(3 * MINUTE, 0)).isEqualTo(FactPace.USUAL);
    }

    @Test
    void aSlowClusterIsReadLessOftenButBeforeItsFactsExpire() {
        assertThat(pace.next(0, Duration.ofSeconds(16).toNanos())).isEqualTo(FactPace.USUAL);
        pace.failed("d1", 0);
        assertThat(pace.next(0, Duration.ofSeconds(1).toNanos())).isEqualTo(Duration.ofSeconds(10));
        assertThat(pace.next(0, Duration.ofSeconds(6).toNanos())).isEqualTo(FactPace.USUAL);
    }
}
