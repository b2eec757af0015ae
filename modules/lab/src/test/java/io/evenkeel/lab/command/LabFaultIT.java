package io.evenkeel.lab.command;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Plays the scenarios of the lab that {@code -Dlab=NAME} names, and checks that it leaves nothing behind. Without that
 * property it plays none.
 */
final class LabFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final String NO_SERVER = "-Devenkeel.elasticsearch=missing";

    /** The scenarios of one lab, and its options. */
    private record Plan(List<String> scenarios, List<String> options) {
        Plan(String scenarios, String... options) {
            this(List.of(scenarios.split(",", -1)), List.of(options));
        }
    }

    /** A scenario is played with its way back if another one follows. */
    private static final Map<String, Plan> LABS = Map.ofEntries(
            entry("failover", new Plan("kill-primary,hold,planned-switch,pipeline-killed")),
            entry("nodes", new Plan("red-index,agent-dead,two-nodes-at-once,zone-out,no-capacity")),
            entry("clusters",
                    new Plan("kill-data-node,kill-master,kill-quorum,standby-dead,standby-returns,dns-changed-back")),
            entry("orders", new Plan("balancer-dead,switch-killed,replace-on-purpose,replace-killed,failback")),
            entry("replication", new Plan("kill-primary-external,there-and-back")),
            entry("writes", new Plan("freeze-primary,kill-primary-under-load,quorum-restored")),
            entry("node-drills", new Plan("node-drills,drill-real-failure,drill-refused")),
            entry("traffic-drills", new Plan("traffic-drills,drill-interrupted")),
            entry("three-regions", new Plan("link-cut,region-dead,evenkeel-dead,region-drill")),
            entry("two-regions", new Plan("link-cut,region-dead", "--regions=2")),
            entry("gray", new Plan("gray-primary,health-broken")), entry("kafka-gone", new Plan("kafka-gone")),
            // Two cores cannot serve the six nodes of kill-data-node with the security plugin.
            entry("opensearch-2-secured", new Plan("kill-primary", "--engine=" + Engine.OPENSEARCH_2_SECURED)),
            onEngine(Engine.ELASTICSEARCH_8), onEngine(Engine.OPENSEARCH_2), onEngine(Engine.OPENSEARCH_3));

    private static Map.Entry<String, Plan> onEngine(Engine engine) {
        return entry(engine.toString(), new Plan("kill-primary,kill-data-node", "--engine=" + engine));
    }

    @Test
    void everyScenarioIsInALab() {
        assertThat(LABS.values().stream().flatMap(plan -> plan.scenarios().stream()))
                .hasSameElementsAs(Scenario.titles());
    }

    @Test
    @EnabledIfSystemProperty(named = "lab", matches = ".+")
    void scenariosPassAndLeaveNothingBehind() throws Exception {
        assertThat(LABS.keySet()).as("the names for -Dlab").contains(System.getProperty("lab"));
        var plan = LABS.get(System.getProperty("lab"));
        var arguments = new ArrayList<>(
                List.of("--scenario", String.join(",", plan.scenarios()), "--output", "json", "--verbose"));
        arguments.addAll(plan.options());
        try (var lab = LaunchedLab.start(arguments, Map.of())) {
            int code = lab.await(LIMIT);
            assertThat(code).as(lab.out() + lab.err()).isZero();
            var reports = new ObjectMapper().readTree(lab.out());
            var played = new ArrayList<String>();
            for (var report : reports.isArray() ? reports : List.of(reports)) {
                played.add(report.path("scenario").asText());
                hasPassed(report);
            }
            assertThat(played).isEqualTo(plan.scenarios());
            assertThat(lab.processes()).isEmpty();
            assertThat(lab.folders()).isEmpty();
        }
    }

    @Test
    void aFailedStartKeepsOnlyItsLogsAndSaysWhere() throws Exception {
        try (var lab = LaunchedLab.start(List.of(), Map.of("EVENKEEL_JAVA_OPTS", NO_SERVER, "EVENKEEL_LAB_LOGS", ""))) {
            var logs = awaitKeptLogs(lab);
            assertThat(logs.resolve("lab.log")).exists();
            assertThat(lab.folders().getFirst().toFile().listFiles()).containsExactly(logs.toFile());
        }
    }

    @Test
    void theLogsOfATestOutliveItAmongTheReports() throws Exception {
        Path logs;
        try (var lab = LaunchedLab.start(List.of("--background"), Map.of("EVENKEEL_JAVA_OPTS", NO_SERVER))) {
            logs = awaitKeptLogs(lab);
            assertThat(lab.folders()).isEmpty();
        }
        assertThat(logs.resolve("lab.log")).exists().startsWith(Path.of("target/lab-reports"));
    }

    private static Path awaitKeptLogs(LaunchedLab lab) throws IOException, InterruptedException {
        assertThat(lab.await(LIMIT)).isEqualTo(3);
        var line = Pattern.compile("the logs are kept in (.+)[.] Begin").matcher(lab.out());
        assertThat(line.find()).as(lab.out() + lab.err()).isTrue();
        return Path.of(line.group(1));
    }

    private static void hasPassed(JsonNode report) {
        System.out.println(report.path("scenario").asText() + ":");
        var stages = new ArrayList<Long>();
        for (var stage : report.path("stages")) {
            stages.add(stage.path("afterMillis").asLong());
            System.out.printf("%9.3f s  %-34s  %s%n", stage.path("afterMillis").asLong() / 1000.0,
                    stage.path("stage").asText(), stage.path("detail").asText());
        }
        report.path("summary").forEach(line -> System.out.println(line.asText()));
        assertThat(report.path("passed").asBoolean()).isTrue();
        // A scenario that only runs a drill has two: the command and its verdict.
        assertThat(stages).hasSizeGreaterThanOrEqualTo(2).isSorted();
    }
}
