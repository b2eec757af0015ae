package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LabPaceTest {

    @Test
    void twoIdleCoresGetTheUsualTimersWithoutAnExplanation() {
        var pace = LabPace.choose(1.9, false);

        assertThat(pace.probeInterval()).hasSeconds(2);
        assertThat(pace.probeTimeout()).hasSeconds(1);
        assertThat(pace.scale(Duration.ofSeconds(10))).hasSeconds(10);
        assertThat(pace.explain()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1.4, 2", "1.0, 2", "0.7, 3", "0.1, 5", "0, 5"})
    void theTimersGrowAsTheFreeCoresShrinkAndTheLabSaysSo(double freeCores, int slowdown) {
        var pace = LabPace.choose(freeCores, false);

        assertThat(pace.probeInterval()).hasSeconds(2L * slowdown);
        assertThat(pace.probeTimeout()).isLessThan(pace.probeInterval());
        assertThat(pace.scale(Duration.ofSeconds(10))).hasSeconds(10L * slowdown);
        assertThat(pace.explain().orElseThrow()).contains("this host is busy", slowdown + " times as long");
    }

    @Test
    void aDemandingLabGivesOnlyItsProbesMoreTimeAndOnlyOnASmallHost() {
        var small = LabPace.choose(1.9, true);

        assertThat(small.probeTimeout()).hasMillis(3_500);
        assertThat(small.scale(Duration.ofSeconds(10))).hasSeconds(10);
        assertThat(LabPace.choose(3.9, true).probeTimeout()).hasSeconds(1);
    }
}
