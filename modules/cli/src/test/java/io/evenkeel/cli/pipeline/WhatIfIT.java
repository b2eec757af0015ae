package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code status}, {@code can-failover} and {@code what-if} beside a running pipeline with two clusters and a service.
 */
final class WhatIfIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final List<Vantage> VANTAGES = List.of(new Vantage("vantage-a", "zone-a"));
    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));

    @TempDir
    static Path folder;

    private static PipelineBench bench;
    private static EventPublisher publisher;
    private static RecordedEvents<Object> decisions;
    private static RecordedEvents<Object> requests;
    private static Path config;
    private static ChildProcess run;

    @BeforeAll
    static void twoHealthyClusters() throws Exception {
        bench = new PipelineBench(folder.resolve("bench"), TOPICS, List.of());
        run = bench.run("run", "{name: vantage-a, zone: zone-a}", cluster("shop") + cluster("spare"),
                """
                        services: [{name: search, primary: shop, standby: spare, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {armed: true, standbyProof: 0s, failOverAfter: 0s, facts: {use: optional}}
                        """);
        config = folder.resolve("bench").resolve("run.yaml");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("pipeline runs"));
        publisher = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer());
        for (String cluster : List.of("shop", "spare")) {
            var id = new ClusterId(cluster);
            send(TOPICS.targets(), new HealthInput.ClusterExpected(id, VANTAGES));
            for (int node = 1; node <= 3; node++) {
                var name = new NodeId(id, "n" + node);
                send(TOPICS.targets(),
                        new NodeTarget(name, "i-" + name.toString().replace('/', '-'), "http://127.0.0.1:1",
                                "zone-" + node, List.of("data"), "group", VANTAGES, NodeTarget.Phase.EXPECTED));
                send(TOPICS.probeResults(), new ProbeResult.NodeProbed(name, "i-" + name.toString().replace('/', '-'),
                        source(node), ProbeResult.Purpose.SCHEDULED, new ProbeResult.Outcome.Success(), TIMING));
            }
            send(TOPICS.probeResults(),
                    new ProbeResult.ClusterProbed(id, source(9),
                            new ClusterView(3, 3, Proof.SERVED, ClusterView.Colour.GREEN, ClusterView.Master.SEEN, ""),
                            TIMING));
        }
        // Route 53 was read once, so the service has a state. Since then it cannot be reached.
        send(TOPICS.decisionInputs(), new TrafficCheck(new ServiceId("search"), Duration.ZERO, "shop", "", false,
                List.of("Route 53 cannot be read"), List.of()));
        awaitWell();
        decisions = new RecordedEvents<>(bench.kafka(), TOPICS.decisions(), bench.serdes().deserializer());
        requests = new RecordedEvents<>(bench.kafka(), TOPICS.actionRequests(), bench.serdes().deserializer());
        awaitGates();
    }

    /** All gates pass. The exit code is 1 all the same, because this process cannot reach Route 53. */
    private static void awaitGates() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(json(1, "can-failover").at("/services/0/decision/verdict").asText())
                        .isEqualTo("ACT"));
    }

    private static void awaitWell() {
        try (var nodes = new RecordedEvents<>(bench.kafka(), TOPICS.nodeTransitions(), bench.serdes().deserializer());
                var clusters = new RecordedEvents<>(bench.kafka(), TOPICS.clusterTransitions(),
                        bench.serdes().deserializer())) {
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(nodes.seen()).filteredOn(seen -> ((NodeTransition) seen.event()).to() == NodeState.UP)
                        .hasSize(6);
                assertThat(clusters.seen())
                        .filteredOn(seen -> ((ClusterTransition) seen.event()).to() == ClusterState.HEALTHY)
                        .hasSize(2);
            });
        }
    }

    private static String cluster(String id) {
        return """
                  - id: %s
                    seeds: ["http://127.0.0.1:1"]
                    probe: {interval: 2s, timeout: 1s}
                    health: {failureThreshold: 3, recoveryThreshold: 1, minimumHealthy: 0s, staleAfter: 30m}
                """.formatted(id).indent(2);
    }

    private static ProbeSource source(int target) {
        return new ProbeSource("vantage-a", "zone-a", "test", "boot-" + target, 1);
    }

    private static void send(TopicSpec topic, Object event) throws Exception {
        publisher.send(topic, event).toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stop() {
        decisions.close();
        requests.close();
        publisher.close();
        bench.close();
    }

    private static JsonNode json(int exit, String command, String... subject) throws Exception {
        var arguments = new ArrayList<>(List.of(command, "--output", "json", "--config", config.toString()));
        arguments.addAll(List.of(subject));
        String told = call(exit, arguments.toArray(String[]::new));
        return new ObjectMapper().readTree(told.substring(told.indexOf('{')));
    }

    @Test
    void whatRoute53NeedsIsPartOfTheAnswer() throws Exception {
        assertThat(call(1, "can-failover", "search", "--config", config.toString())).containsSubsequence(
                "SERVICE  ACTIVE         OTHER           FAILOVER NOW  BECAUSE",
                "search   shop, HEALTHY  spare, HEALTHY  no            Route 53", "search, if shop failed now:",
                "evidence", "assumed: FAILED, and all 1 vantages see it; it is HEALTHY now", "standby", "as of ",
                "; policy ");
        var service = json(1, "can-failover").at("/services/0");
        assertThat(service.at("/active/value").asText()).isEqualTo("shop");
        assertThat(service.at("/decision/verdict").asText()).isEqualTo("ACT");
        assertThat(service.at("/decision/gates/0/gate").asText()).isEqualTo("rule-error");
    }

    @Test
    void aServiceOnHoldCouldNotAndTheExitCodeIsOne() throws Exception {
        call(0, "hold", "search", "--reason", "upgrade", "--config", config.toString());
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(call(1, "can-failover", "--config", config.toString()))
                            .contains("not before ", "hold: ", " holds search until", "(upgrade)"));
        } finally {
            call(0, "release", "search", "--config", config.toString());
            awaitGates();
        }
    }

    @Test
    void statusShowsServicesClustersAndNodes() throws Exception {
        // Route 53 cannot be reached, so an alert may or may not have fired by now.
        call(0, "silence", "*", "--reason", "no Route 53", "--config", config.toString());
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(call(0, "status", "--config", config.toString()))
                            .startsWith("OK: 1 service served, 2 clusters healthy, 6 nodes up")
                            .contains("search   shop         HEALTHY  never       blocked: Route 53", "silence *")
                            .doesNotContain("NODES UP"));
            assertThat(call(0, "status", "--all", "--config", config.toString()))
                    .containsPattern("spare +HEALTHY .* 3/3");
            assertThat(call(0, "status", "shop", "--config", config.toString()))
                    .containsPattern("n2 +UP .* zone-2 +data")
                    .doesNotContainPattern("spare +HEALTHY");
            var status = json(0, "status");
            assertThat(status.at("/headline/verdict").asText()).isEqualTo("OK");
            assertThat(status.at("/clusters/1/nodes")).hasSize(3);
            assertThat(call(2, "status", "shpo", "--config", config.toString())).contains("There are: shop, spare");
        } finally {
            call(0, "release", "*", "--silence", "--config", config.toString());
        }
    }

    @Test
    void anUnknownServiceIsAWrongCall() throws Exception {
        assertThat(call(2, "can-failover", "find", "--config", config.toString()))
                .contains("there is no service 'find'", "There are: search");
        assertThat(call(2, "what-if", "shop/n9", "--config", config.toString()))
                .contains("there is no node 'n9' in shop. There are: n1, n2, n3");
        assertThat(call(2, "what-if", "shop", "--ahead", "3h", "--config", config.toString())).contains("1s to 2h");
    }

    @Test
    void whatIfPredictsAReplacementAndWritesNothing() throws Exception {
        var lines = call(0, "what-if", "shop/n2", "--config", config.toString()).lines()
                .map(line -> line.replaceAll(" {2,}", " | "))
                .toList();
        assertThat(lines).contains("if shop/n2 were lost now: shop/n2", "AFTER | SUBJECT | WOULD | BECAUSE",
                "+1 s | shop/n2 | SUSPECT -> DOWN | 1 of 1 vantages DOWN: CONNECT_REFUSED: assumed",
                "+300 s | shop/n2 | replace ACT | all 33 gates passed", "SUBJECT | WOULD | VERDICT | WHEN | REASON",
                "shop/n2 | replace | ACT | +300 s");
        assertThat(decisions.seen()).isEmpty();
        assertThat(requests.seen()).isEmpty();
    }

    @Test
    void whatIfPredictsAFailoverAfterThreeFailedCanaries() throws Exception {
        var report = json(0, "what-if", "shop");
        assertThat(report.at("/lost/nodes")).hasSize(3);
        assertThat(report.at("/outlook/0/subject").asText()).isEqualTo("search");
        assertThat(report.at("/outlook/0/would").asText()).isEqualTo("failover");
        assertThat(report.at("/outlook/0/after").asText()).isEqualTo("PT4S");
        assertThat(report.at("/events/0/after").asText()).isEqualTo("PT0S");
    }

    @Test
    void losingTheZoneOfTheOnlyVantageLeavesClustersUnknown() throws Exception {
        var report = json(0, "what-if", "zone:zone-a", "--ahead", "2h");
        assertThat(report.at("/lost/nodes")).isEmpty();
        assertThat(report.at("/outlook")).anySatisfy(line -> {
            assertThat(line.at("/would").asText()).isEqualTo("be UNKNOWN");
            assertThat(line.at("/stoppedBy").asText()).isEqualTo("0 of 1 vantages report, 1 needed");
        });
    }

    @Test
    void anAnswerFromOldDataSaysSo() throws Exception {
        run.pause();
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(call(1, "can-failover", "--config", config.toString()))
                            .contains("Is 'evenkeel run' running?"));
            assertThat(json(1, "can-failover").at("/old").asBoolean()).isTrue();
            assertThat(call(1, "status", "--config", config.toString())).startsWith("UNKNOWN: no data since");
        } finally {
            run.resume();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(json(1, "can-failover").at("/old").asBoolean()).isFalse());
        }
    }
}
