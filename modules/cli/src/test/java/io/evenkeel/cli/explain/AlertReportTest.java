package io.evenkeel.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.remedy.Remedy;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlertReportTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # asked | the command of the alert | printed
            a/n1    | evenkeel approve a/n1@1  | evenkeel approve a/n1@1
            a/n1    | evenkeel why a/n1        | evenkeel why a/n1@1
            a/n1    |                          | evenkeel why a/n1@1
            search  | evenkeel why a/n1        | evenkeel why a/n1
            a/n1@1  |                          | ''
            a/n1@1  | evenkeel why a/n1        | ''
            """)
    void theNextCommandIsNeverTheOneJustTyped(String asked, @Nullable String command, String printed) {
        var alert = new Alert("a/n1@1", 1, Alert.Status.FIRING, Alert.Severity.WARN, "a/n1", new TreeMap<>(),
                "a/n1 is down", List.of(), command, Instant.EPOCH, Instant.EPOCH);
        var out = new StringWriter();

        new AlertReport(new PrintWriter(out),
                asked.contains("@") ? new Remedy.ExplainIncident(asked) : new Remedy.Explain(Subject.parse(asked)),
                Instant.EPOCH).print(alert);

        assertThat(out.toString().lines().skip(2).collect(Collectors.joining()))
                .isEqualTo(printed.isEmpty() ? "" : "  now: " + printed);
    }
}
