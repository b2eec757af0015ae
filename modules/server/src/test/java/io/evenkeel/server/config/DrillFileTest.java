package io.evenkeel.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.drills.load.WriteKind;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DrillFileTest {

    @Test
    void everyDrillThatShipsIsValid() {
        assertThat(DrillFile.SHIPPED.stream().map(DrillFile::read)).hasSize(8)
                .allMatch(drill -> drill.rto().isPositive() && Duration.ZERO.equals(drill.rpo().get(WriteKind.QUEUED)));
    }

    @Test
    void allErrorsAreReportedWithTheirPlace() {
        assertThatThrownBy(
                () -> DrillFile.parse("my.yaml", "my", "fault: {name: stop-node, lasts: soon}\nobjective: {rto: 1m}"))
                .hasMessageContainingAll("my.yaml:1:33", "fault.lasts", "objectives.rto", "objective",
                        "is not a key here");
    }

    @Test
    void anUnknownNameListsTheDrills() {
        assertThatThrownBy(() -> DrillFile.read("stop-nodes")).hasMessageContaining("stop-node, freeze-node");
    }
}
