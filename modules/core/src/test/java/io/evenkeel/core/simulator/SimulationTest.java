package io.evenkeel.core.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.simulator.rule.Statistics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SimulationTest {

    private static final SimulationOptions SHORT = new SimulationOptions(6, 2, SimulationOptions.LOST_PROBES);
    /** Long enough for some faults. */
    private static final SimulationOptions BRIEF = new SimulationOptions(3, 0.5, SimulationOptions.LOST_PROBES);

    @Test
    @Tag("long")
    @Tag("simulator")
    void everyRuleHoldsAndThereAreManyFaults() {
        var counted = Statistics.Count.NONE;
        for (long seed = 0; seed < 24; seed++) {
            var report = Simulation.run(seed, SHORT);
            assertThat(report.failureLines()).isEmpty();
            assertThat(report.clusterHours()).isBetween(11.99, 12.0);
            counted = counted.plus(report.counted());
        }
        assertThat(counted.downs()).isGreaterThan(250);
        assertThat(counted.faileds()).isGreaterThan(40);
        assertThat(counted.replacements()).isGreaterThan(10);
        assertThat(counted.failovers()).isGreaterThan(3);
        assertThat(counted.wrongActions()).isZero();
    }

    @Test
    void theSameSeedGivesTheSameHistory() {
        var first = Simulation.run(4, BRIEF);
        var second = Simulation.run(4, BRIEF);
        assertThat(second).isEqualTo(first);
        assertThat(Simulation.run(5, BRIEF).hash()).isNotEqualTo(first.hash());
    }

    @Test
    void aTraceDoesNotChangeTheHistory() {
        List<String> lines = new ArrayList<>();
        var report = Simulation.run(4, BRIEF, lines::add);
        assertThat(report).isEqualTo(Simulation.run(4, BRIEF));
        assertThat(lines).anyMatch(line -> line.contains("FAULT"));
    }

    @Test
    void aFailureSaysWhatBrokeWhenAndHowToReproduceIt() {
        var report = Simulation.run(4, SHORT, new PartsUnderTest() {
            @Override
            public List<Alert> alert(AlertState state, AlertPolicy policy, AlertInput input, Instant now) {
                throw new IllegalStateException("broken on purpose");
            }
        });
        assertThat(report.failureLines().getFirst()).startsWith("seed 4 breaks rule 0 (nothing throws)")
                .contains("broken on purpose");
        assertThat(report.failureLines().getLast())
                .isEqualTo("again: mvn -pl modules/core test -Dtest=SeedsTest -Dseed=4 -Dhours=2 -Dclusters=6");
        assertThat(report.failureLines()).hasSizeGreaterThan(3);
    }
}
