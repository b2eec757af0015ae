package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts labs with the launcher, one after the other, and checks that none leaves anything behind. */
final class LabFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final Duration UP = Duration.ofMinutes(5);
    private static final Duration GONE = Duration.ofSeconds(15);
    /** Broker, pipeline, three agents, six Elasticsearch nodes, and the lab itself. */
    private static final int PROCESSES = 12;

    /** The scenarios of one lab. */
    record Lab(String dnsStrategy, List<String> scenarios, Engine engine, int regions) {
        Lab(String dnsStrategy, List<String> scenarios) {
            this(dnsStrategy, scenarios, Engine.ELASTICSEARCH_9, 1);
        }
    }

    private static final List<Lab> LABS = List.of(
            new Lab("health-check",
                    List.of("red-index", "agent-dead", "hold", "two-nodes-at-once", "zone-out", "no-capacity",
                            "pipeline-killed")),
            new Lab("health-check",
                    List.of("kill-data-node", "kill-master", "kill-quorum", "standby-dead", "kill-primary",
                            "dns-changed-back")),
            new Lab("health-check",
                    List.of("balancer-dead", "planned-switch", "switch-killed", "replace-on-purpose", "replace-killed",
                            "failback")),
            new Lab("health-check", List.of("kill-primary-under-load", "quorum-restored")),
            new Lab("health-check", List.of("node-drills", "drill-real-failure", "drill-refused")),
            new Lab("health-check", List.of("traffic-drills", "drill-interrupted")),
            inRegions(3, "link-cut", "region-dead", "kafka-gone", "evenkeel-dead", "region-drill"));

    /** What every CI run plays: each kind of action, a hold, and a crash in the middle of a failover. */
    private static final List<Lab> ESSENTIAL =
            List.of(new Lab("health-check", List.of("kill-data-node", "hold", "planned-switch", "pipeline-killed")));

    private static Lab inRegions(int regions, String... scenarios) {
        return new Lab("cloudwatch-alarm", List.of(scenarios), Engine.ELASTICSEARCH_9, regions);
    }

    static Stream<Lab> labs() {
        var otherEngines = Stream.of(Engine.values())
                .filter(engine -> engine != Engine.ELASTICSEARCH_9)
                .map(engine -> new Lab("health-check", List.of("kill-data-node", "kill-primary"), engine, 1));
        return System.getenv("EVENKEEL_FULL_TESTS") == null
                ? ESSENTIAL.stream()
                : Stream.of(LABS.stream(), Stream.of(inRegions(2, "link-cut", "region-dead")), otherEngines)
                        .flatMap(labs -> labs);
    }

    @Test
    void everyScenarioIsInOneList() {
        assertThat(LABS.stream().flatMap(lab -> lab.scenarios().stream()))
                .containsExactlyInAnyOrderElementsOf(Scenario.titles());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void scenariosPassAndLeaveNothingBehind(Lab planned) throws Exception {
        try (var lab = LaunchedLab.start("--scenario", String.join(",", planned.scenarios()), "--dns-strategy",
                planned.dnsStrategy(), "--regions", Integer.toString(planned.regions()), "--engine",
                planned.engine().toString(), "--output", "json")) {
            int code = lab.await(LIMIT);
            assertThat(code).as(lab.err()).isZero();
            var played = new ArrayList<String>();
            for (var report : new ObjectMapper().readTree(lab.out())) {
                played.add(report.path("scenario").asText());
                hasPassed(report);
            }
            assertThat(played).isEqualTo(planned.scenarios());
            assertThat(lab.processes()).isEmpty();
            assertThat(lab.folders()).isEmpty();
        }
    }

    @Test
    void nothingIsLeftFifteenSecondsAfterKill9() throws Exception {
        try (var lab = LaunchedLab.start()) {
            await().atMost(UP).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                assertThat(lab.isAlive()).as(lab.err()).isTrue();
                assertThat(lab.out()).contains("live log; Ctrl-C stops the lab");
            });
            assertThat(lab.processes()).hasSizeGreaterThanOrEqualTo(PROCESSES)
                    .anyMatch(line -> line.contains("org.elasticsearch"));
            assertThat(lab.folders()).hasSize(1);

            lab.kill9();

            long killed = System.nanoTime();
            await().atMost(GONE).untilAsserted(() -> assertThat(lab.processes()).isEmpty());
            await().atMost(GONE).untilAsserted(() -> assertThat(lab.folders()).isEmpty());
            System.out.printf("all of the lab was gone %d ms after kill -9%n",
                    Duration.ofNanos(System.nanoTime() - killed).toMillis());
        }
    }

    private static void hasPassed(JsonNode report) {
        System.out.println(report.path("scenario").asText() + ":");
        var stages = new ArrayList<Long>();
        for (var stage : report.path("stages")) {
            stages.add(stage.path("afterMillis").asLong());
            System.out.printf("%9.3f s  %-34s  %s%n", stage.path("afterMillis").asLong() / 1000.0,
                    stage.path("stage").asText(), stage.path("detail").asText());
        }
        assertThat(report.path("passed").asBoolean()).isTrue();
        assertThat(stages).hasSizeGreaterThan(2).isSorted();
    }
}
