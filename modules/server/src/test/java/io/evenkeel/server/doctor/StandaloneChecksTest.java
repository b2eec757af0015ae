package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.server.config.ConfigFile;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StandaloneChecksTest {

    private static final String CONFIG = """
            standalone: {directory: /nonexistent/evenkeel, zone: us-west-2a}
            clusters: [{id: a, endpoint: "https://a"}, {id: b, endpoint: "https://b"}]
            services:
              - {name: search, primary: a, standby: b, checkData: false,
                 dns: {strategy: cloudwatch-alarm, recordName: s, primaryValues: [a], standbyValues: [b]}}
            """;

    private static List<String> problems(String text, boolean isBeforeStart) {
        var config = ConfigFile.parse("file", text);
        return new StandaloneChecks(config, config.standalone().orElseThrow()).check(isBeforeStart)
                .stream()
                .filter(finding -> finding.level().compareTo(Finding.Level.WARNING) >= 0)
                .map(Finding::text)
                .toList();
    }

    @Test
    void withAMetricItWarnsAboutAPendingApprovalAndAboutRoute53() {
        assertThat(problems(CONFIG, true)).satisfiesExactly(
                text -> assertThat(text).contains("approval", "even if that cluster is dead"),
                text -> assertThat(text).contains("in dry run", "while this process is down"));
        assertThat(problems(
                CONFIG.replace("recordName", "route53Checks: false, recordName") + "decision: {approval: []}", true))
                .isEmpty();
    }

    @Test
    void aProcessThatIsNotRunningFails() {
        assertThat(problems(CONFIG, false)).first().asString().contains("is not running");
    }
}
