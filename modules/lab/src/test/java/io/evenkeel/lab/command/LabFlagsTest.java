package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.lab.LabSize;
import io.evenkeel.lab.scenario.ScenarioList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LabFlagsTest {

    @ParameterizedTest
    @CsvSource({"kill-primary, --secured, health-check, 1", "region-dead, --secured, cloudwatch-alarm, 3",
            "link-cut, --regions=2, cloudwatch-alarm, 2",
            "kill-primary, --dns-strategy=cloudwatch-alarm, cloudwatch-alarm, 3"})
    void theDefaultsFitTheScenario(String scenario, String option, String strategy, String regions) {
        assertThat(fitted(scenario, option).words()).contains("--dns-strategy=" + strategy, "--regions=" + regions);
    }

    @ParameterizedTest
    @CsvSource({"region-dead, --dns-strategy=health-check, needs --dns-strategy cloudwatch-alarm",
            "link-cut, --regions=1, needs --regions 2 or 3", "kafka-gone, --secured, without --secured",
            "pipeline-killed, --dns-strategy=cloudwatch-alarm, needs --dns-strategy health-check"})
    void aScenarioThatCannotPlayIsRefusedBeforeTheStart(String scenario, String option, String remedy) {
        assertThatThrownBy(() -> fitted(scenario, option)).hasMessageContainingAll(scenario, remedy);
    }

    @ParameterizedTest
    @CsvSource({"kill-primary, SINGLE", "kill-primary-external, SMALL", "'kill-primary,hold', MEDIUM",
            "'hold,kill-master,kill-primary', FULL"})
    void theMostDemandingScenarioDecidesTheSize(String scenarios, LabSize size) {
        assertThat(fitted(scenarios, "--verbose").size()).isEqualTo(size);
    }

    private static LabFlags fitted(String scenario, String option) {
        var flags = CommandLine.populateCommand(new LabFlags(), option);
        flags.fit(ScenarioList.of(List.of(scenario)).scenarios());
        return flags;
    }
}
