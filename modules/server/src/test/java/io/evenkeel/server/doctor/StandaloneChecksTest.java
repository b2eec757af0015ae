package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.StartFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aProcessThatIsStartingIsNotReportedAsDead(@TempDir Path directory) {
        String text = CONFIG.replace("/nonexistent/evenkeel", directory.toString());
        var config = ConfigFile.parse("file", text);
        new StartFile(ProcessHandle.current().pid(), Instant.now(), Instant.now(), "It waits", false, false)
                .write(StartFile.path(config));
        assertThat(problems(text, false)).first().asString().startsWith("STARTING: ");
        assertThatThrownBy(config::requireKafka).hasMessageStartingWith("STARTING: ");

        new StartFile(Integer.MAX_VALUE, Instant.now(), Instant.now(), "It waits", false, false)
                .write(StartFile.path(config));
        assertThat(problems(text, false)).as("after a kill").first().asString().contains("is not running");
    }

    @Test
    void onlyAFileWithKafkaSettingsIsToldToCheckThem() {
        var timeout = new ReadFailedException(new TimeoutException("no response"));
        var distributed = ConfigFile.parse("file", """
                kafka: {bootstrapServers: "k:9092"}
                schemaRegistry: {url: "http://r"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: a, endpoint: "https://a"}]
                """);

        assertThat(timeout).hasMessageNotContaining("kafka.");
        assertThat(ConfigFile.parse("file", CONFIG).explain(timeout)).get()
                .asString()
                .doesNotContainIgnoringCase("kafka");
        assertThat(distributed.explain(timeout)).get().asString().contains("kafka.bootstrapServers");
    }

    @Test
    void aProcessThatIsNotRunningFails() {
        assertThat(problems(CONFIG, false)).first().asString().contains("is not running");
    }
}
