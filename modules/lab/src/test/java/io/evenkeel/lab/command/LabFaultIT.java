package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays all scenarios of the lab, and checks that it leaves nothing behind.
 */
@Tag("slow")
final class LabFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final List<String> FIRST_COMMAND = List.of("--scenario", "kill-primary");
    private static final String NO_SERVER = "-Devenkeel.elasticsearch=missing";

    /** The scenarios of one lab, and its options. A scenario is played with its way back if another one follows. */
    private enum Plan {
        TWO_NODES("kill-primary", "--size=small"),
        FAILOVER("kill-primary,hold,planned-switch,pipeline-killed"),
        REPLICATION("kill-primary-external,there-and-back"),
        SURVIVORS("master-dies-first,flawed-standby,dies-after-switch,incomplete-standby"),
        FENCE("primary-returns,fenced-failback"),
        FENCE_GAPS("fence-gaps"),
        FENCE_ON_OPENSEARCH("primary-returns,fenced-failback", "--engine=" + Engine.OPENSEARCH_3),
        FENCE_GAPS_ON_OPENSEARCH("fence-gaps", "--engine=" + Engine.OPENSEARCH_3),
        THREE_REGIONS("link-cut,region-dead,evenkeel-dead,region-drill"),
        KAFKA_GONE("kill-data-node,kafka-gone"),
        NODES("red-index,agent-dead,two-nodes-at-once,zone-out,no-capacity"),
        CLUSTERS("kill-master,kill-quorum,standby-dead,standby-returns,dns-changed-back"),
        OPERATOR_COMMANDS("balancer-dead,switch-killed,replace-on-purpose,replace-killed,failback"),
        WRITES("freeze-primary,kill-primary-under-load,quorum-restored"),
        GRAY("gray-primary,health-broken"),
        TWO_REGIONS("link-cut,region-dead", "--regions=2"),
        NODE_DRILLS("node-drills,drill-real-failure,drill-refused"),
        TRAFFIC_DRILLS("traffic-drills,drill-interrupted"),
        ELASTICSEARCH_8("kill-primary,kill-data-node", "--engine=" + Engine.ELASTICSEARCH_8),
        OPENSEARCH_2("kill-primary,kill-data-node", "--engine=" + Engine.OPENSEARCH_2),
        OPENSEARCH_3("kill-primary,kill-data-node", "--engine=" + Engine.OPENSEARCH_3),
        OPENSEARCH_3_8("kill-primary,kill-data-node", "--engine=" + Engine.OPENSEARCH_3_8),
        /** Two cores cannot serve the six nodes of kill-data-node with the security plugin. */
        OPENSEARCH_2_SECURED("kill-primary", "--engine=" + Engine.OPENSEARCH_2_SECURED);

        private final List<String> scenarios;
        private final List<String> options;

        Plan(String scenarios, String... options) {
            this.scenarios = List.of(scenarios.split(",", -1));
            this.options = List.of(options);
        }
    }

    @Test
    void everyScenarioIsInALab() {
        var played = Stream.of(LabFaultIT.class.getDeclaredMethods())
                .flatMap(test -> Stream.ofNullable(test.getAnnotation(EnumSource.class)))
                .flatMap(plans -> Stream.of(plans.names()).map(Plan::valueOf))
                .toList();

        assertThat(played).containsExactlyInAnyOrder(Plan.values());
        assertThat(played).flatMap(plan -> plan.scenarios).hasSameElementsAs(Scenario.titles());
    }

    @Test
    void theFirstCommandOfTheReadmeTellsTheStory() throws Exception {
        try (var lab = LaunchedLab.start(FIRST_COMMAND, Map.of())) {
            assertThat(lab.await(LIMIT)).as(lab.out() + lab.err()).isZero();

            assertThat(lab.out()).containsSubsequence("kill -9 every primary node", "from vantage-",
                    "evenkeel.cluster-transitions.v1", "\"to\": \"FAILED\"", "Route 53 was changed", "shop is down",
                    "LONGEST PAUSE", "kill-primary: passed", "Try next:");
            assertThat(lab.processes()).isEmpty();
            assertThat(lab.directories()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = "TWO_NODES")
    void aFailoverWithSeparateProcessesPasses(Plan plan) throws Exception {
        play(plan);
    }

    /** Case 245. A hold file keeps the failover from happening. */
    @Test
    @Tag("long")
    @Tag("lab-failover")
    void aFailedScenarioPrintsTheVerdictTheLagAndTheLoad() throws Exception {
        try (var lab = LaunchedLab.start(FIRST_COMMAND, Map.of())) {
            await().atMost(LIMIT).until(() -> lab.out().contains(" s  kill -9"));
            Files.createFile(lab.directories().getFirst().resolve("HOLD"));

            assertThat(lab.await(LIMIT)).isOne();
            assertThat(lab.err()).containsPattern("verdict on .* in incident primary.*HOLD")
                    .containsPattern("lag of the pipeline: [0-9.]+ s")
                    .containsPattern("load of this host: [0-9.]+");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILOVER", "REPLICATION"})
    @Tag("long")
    @Tag("lab-failover")
    void failoversAndSwitchesPass(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"FENCE", "FENCE_GAPS", "FENCE_ON_OPENSEARCH", "FENCE_GAPS_ON_OPENSEARCH"})
    @Tag("long")
    @Tag("lab-fence")
    void aPrimaryThatReturnsIsFenced(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = "SURVIVORS")
    @Tag("long")
    @Tag("lab-survivors")
    void onlyMissingDataKeepsTheTrafficOnADeadPrimary(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE_REGIONS", "KAFKA_GONE"})
    @Tag("long")
    @Tag("lab-regions")
    void theLossOfARegionOrOfKafkaPasses(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"NODES", "CLUSTERS"})
    @Tag("long")
    @Tag("lab-nodes")
    void failuresOfNodesAndClustersPass(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR_COMMANDS", "WRITES"})
    @Tag("long")
    @Tag("lab-operations")
    void operatorCommandsAndQueuedWritesPass(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"GRAY", "TWO_REGIONS"})
    @Tag("long")
    @Tag("lab-gray")
    void ambiguousFailuresPass(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE_DRILLS", "TRAFFIC_DRILLS"})
    @Tag("long")
    @Tag("lab-drills")
    void drillsPass(Plan plan) throws Exception {
        play(plan);
    }

    @ParameterizedTest
    @EnumSource(names = {"ELASTICSEARCH_8", "OPENSEARCH_2", "OPENSEARCH_3", "OPENSEARCH_3_8", "OPENSEARCH_2_SECURED"})
    @Tag("long")
    @Tag("lab-engines")
    void otherEnginesPass(Plan plan) throws Exception {
        play(plan);
    }

    private static void play(Plan plan) throws Exception {
        var arguments = new ArrayList<>(
                List.of("--scenario", String.join(",", plan.scenarios), "--output", "json", "--verbose"));
        arguments.addAll(plan.options);
        try (var lab = LaunchedLab.start(arguments, Map.of())) {
            int code = lab.await(LIMIT);
            assertThat(code).as(lab.out() + lab.err()).isZero();
            var reports = new ObjectMapper().readTree(lab.out());
            var played = new ArrayList<String>();
            var skipped = new ArrayList<String>();
            for (var report : reports.isArray() ? reports : List.of(reports)) {
                played.add(report.path("scenario").asText());
                hasPassed(report);
                report.required("skipped").forEach(check -> skipped.add(check.asText()));
            }
            assertThat(played).isEqualTo(plan.scenarios);
            assertThat(lab.processes()).isEmpty();
            assertThat(lab.directories()).isEmpty();
            if (!skipped.isEmpty()) {
                throw new SkippedCheckException(skipped);
            }
        }
    }

    @Test
    void aFailedStartKeepsOnlyItsLogsAndSaysWhere() throws Exception {
        try (var lab = LaunchedLab.start(List.of(), Map.of("EVENKEEL_JAVA_OPTS", NO_SERVER, "EVENKEEL_LAB_LOGS", ""))) {
            var logs = awaitKeptLogs(lab);
            assertThat(logs.resolve("lab.log")).exists();
            assertThat(lab.directories().getFirst().toFile().listFiles()).containsExactly(logs.toFile());
        }
    }

    @Test
    void theLogsOfATestOutliveItAmongTheReports() throws Exception {
        Path logs;
        try (var lab = LaunchedLab.start(List.of("--background"), Map.of("EVENKEEL_JAVA_OPTS", NO_SERVER))) {
            logs = awaitKeptLogs(lab);
            assertThat(lab.directories()).isEmpty();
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
