package io.evenkeel.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioListTest {

    @Test
    void namesMayBeSeparatedByCommasAndRepeated() {
        assertThat(ScenarioList.of(List.of("agent-dead, hold", "agent-dead", "kill-primary")).scenarios())
                .containsExactly(Scenario.AGENT_DEAD, Scenario.HOLD, Scenario.AGENT_DEAD, Scenario.KILL_PRIMARY);
    }

    @Test
    void whatIsNoScenarioIsRefusedWithTheNamesThatAre() {
        assertThatThrownBy(() -> ScenarioList.of(List.of("hold,,kill-master")))
                .hasMessageStartingWith("there is no scenario ''; there are: kill-data-node, kill-primary");
    }
}
