package io.evenkeel.core.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each request to the primary takes equally long, as with a saturated CPU. Probes time out after 3 s. */
class LatencyTest {

    private static final SimulationOptions OPTIONS = new SimulationOptions(4, 0.15, 0);

    private static SeedReport run(int seconds) {
        return Simulation.runOnly(0, OPTIONS, world -> world.timeline()
                .in(180_000, () -> world.services().getFirst().primary().latency(Duration.ofSeconds(seconds))));
    }

    /** Around the timeout of a probe, and at the longest wait of a client. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 30})
    void aClusterThatCompletesItsSearchesNeverFails(int seconds) {
        var report = run(seconds);

        assertThat(report.failureLines()).isEmpty();
        assertThat(report.counted().faileds()).isZero();
        assertThat(report.counted().failovers()).isZero();
        assertThat(report.counted().replacements()).isZero();
    }

    static IntStream betweenTheBoundaries() {
        return IntStream.range(5, 30);
    }

    @ParameterizedTest
    @MethodSource("betweenTheBoundaries")
    @Tag("slow")
    void theSameHoldsBetweenTheBoundaries(int seconds) {
        aClusterThatCompletesItsSearchesNeverFails(seconds);
    }

    @Test
    void aClusterThatIsSlowerThanAnyClientWaitsHasFailed() {
        assertThat(run(31).counted().faileds()).isOne();
    }
}
