package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.cli.pipeline.FakeAgent;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One case of each test that runs on an {@code InMemoryPipeline}, here with Kafka and a real {@code evenkeel run}. */
@Tag("slow")
@ExtendWith(SharedPipeline.Resolver.class)
@Tag("on-testcontainers")
final class AnswersIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static SharedPipeline shared;
    private static FakeAgent agent;

    @BeforeAll
    static void start(SharedPipeline pipeline) {
        shared = pipeline;
        agent = new FakeAgent(SharedPipeline.TOPICS, pipeline.bench()::publish);
    }

    @Test
    void aHoldStopsAReplacementUntilItEnds() throws IOException {
        var aws = shared.bench().aws();
        aws.defineGroup(new AutoScalingGroupSpec("held", 3, 3, 3, List.of("zone-held"), Duration.ZERO, Map.of()))
                .join();
        agent.findCluster("held");
        var nodes = IntStream.range(0, 3)
                .mapToObj(i -> agent.findNode(new NodeId(new ClusterId("held"), "d" + i),
                        aws.instances("held").get(i).id(), "data", "zone-held"))
                .toList();
        try {
            call(0, "config publish", fileWith("armed: false", "armed: false, replaceAfter: 0s"));
            call(0, "arm held replace --reason r");
            String hold = call(0, "hold held --by ann --reason x-upgrade");
            agent.report(nodes.getFirst(), false);
            eventually(() -> assertThat(call(0, "why held/d0")).contains("x-upgrade"));
            assertThat(aws.journal().calls("SetInstanceHealth")).isEmpty();

            call(0, PrintedCommands.in(hold).toList().getLast().replace("NAME", "ann").replace("TEXT", "r"));
            eventually(() -> assertThat(aws.journal().calls("SetInstanceHealth")).singleElement()
                    .matches(call -> call.parameters().containsValue(agent.instance(nodes.getFirst()))));
        } finally {
            call(0, "config publish");
        }
    }

    @Test
    void aHoldFileThatStopsAFailoverIsNamedEverywhere() throws IOException {
        List.of("primary", "standby").forEach(agent::findCluster);
        // The standby does not listen, so the process would publish its own first check only after 10 s.
        shared.bench()
                .publisher()
                .send(SharedPipeline.TOPICS.decisionInputs(),
                        new TrafficCheck(new ServiceId("search"), Duration.ZERO, "primary", null, false, List.of(),
                                List.of()))
                .toCompletableFuture()
                .join();
        eventually(() -> assertThat(shared.fleet().service(new ServiceId("search"))).isPresent());
        // With services in its file, doctor would call the real AWS.
        var withoutServices = fileWith("services: ", "# ");
        var file = Files.createFile(shared.file().resolveSibling("HOLD"));
        try {
            eventually(() -> assertThat(shared.fleet().obstacles()).isNotEmpty());
            call(0, "arm search failover --reason r");
            var page = await().atMost(LIMIT).until(() -> {
                agent.reportCluster("primary", false);
                return alert("search is down").filter(alert -> alert.title().contains("HOLD file"));
            }, Optional::isPresent).orElseThrow();

            eventually(() -> assertThat(call(1, "status")).contains("HOLD file"));
            eventually(() -> assertThat(call(1, "status --failover")).contains("HOLD file"));
            eventually(() -> assertThat(call(1, "doctor", withoutServices)).contains("HOLD file"));
            assertThat(call(0, "approve " + page.key() + " --reason r")).contains("HOLD file");
            assertThat(shared.bench().aws().journal().calls("UpdateHealthCheck")).isEmpty();
        } finally {
            agent.reportCluster("primary", true);
            Files.delete(file);
        }
    }

    @Test
    void runReportsThatItCannotReadTheFallbackAlias() {
        eventually(() -> assertThat(
                shared.fleet().decision().state().fallbackAlias(new ServiceId("search"), new ClusterId("standby")))
                .hasValueSatisfying(known -> assertThat(known.reading().problem()).contains("ConnectException")));
    }

    @Test
    void whatIfPredictsAReplacementAndWritesNothing() {
        agent.findCluster("assumed");
        List.of("n1", "n2", "n3").forEach(node -> agent.findNode("assumed", node, "data", "zone-" + node));
        call(0, "arm assumed replace --reason r");

        try (var decisions = new RecordedEvents<>(shared.bench().kafka(), SharedPipeline.TOPICS.decisions(),
                shared.bench().serdes().deserializer())) {
            eventually(() -> assertThat(call(0, "what-if assumed/n2"))
                    .containsPattern("\\+300 s +assumed/n2 +replace ACT"));
            assertThat(decisions.seen()).noneMatch(seen -> seen.event().toString().contains("assumed/n2"));
        }
    }

    @Test
    void aRunningPipelineFollowsAPublishedPolicy() throws IOException {
        var node = agent.findNode("explained", "n1", "data", "zone-explained");
        agent.report(node, false);
        agent.report(node, false);
        assertThat(call(0, "config publish", fileWith("failureThreshold: 1", "failureThreshold: 2")))
                .contains("is in force")
                .doesNotContain("ARMED");
        try {
            eventually(() -> assertThat(call(0, "why explained/n1")).contains("2 in a row"));
        } finally {
            call(0, "config publish");
        }
        eventually(() -> assertThat(call(0, "why explained/n1")).contains("1 in a row"));
    }

    @Test
    void whyAnswersForTheKeyAndTheNameOfAnAlert() {
        agent.report(agent.findNode("alerted", "n1", "data", "zone-alerted"), false);

        eventually(() -> assertThat(alert("alerted/n1 is down")).hasValueSatisfying(alert -> {
            assertThat(call(0, "why " + alert.key())).contains(alert.title());
            assertThat(call(0, "why NodeDown")).contains(alert.title());
        }));
    }

    private static Optional<Alert> alert(String title) {
        return shared.fleet().alerts().stream().filter(alert -> alert.title().startsWith(title)).findFirst();
    }

    private static Path fileWith(String setting, String instead) throws IOException {
        return Files.writeString(shared.file().resolveSibling("changed.yaml"),
                Files.readString(shared.file()).replace(setting, instead));
    }

    private static String call(int exit, String command) {
        return call(exit, command, shared.file());
    }

    private static String call(int exit, String command, Path file) {
        var words = new ArrayList<>(PrintedCommands.words(command));
        words.addAll(List.of("--config", file.toString()));
        return PipelineBench.call(exit, words.toArray(String[]::new));
    }

    /** Asks again, because a busy machine can make an answer late or old. */
    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(300)).untilAsserted(assertion);
    }
}
