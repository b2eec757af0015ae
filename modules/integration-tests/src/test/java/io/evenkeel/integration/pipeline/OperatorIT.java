package io.evenkeel.integration.pipeline;

import static io.evenkeel.integration.pipeline.PipelineBench.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.Change;
import io.evenkeel.admin.log.KafkaEventLog;
import io.evenkeel.admin.log.TopicTable;
import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.topology.run.Changelogs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Overrides and operator commands with a real {@code evenkeel run}, broker and schema registry. */
@Tag("slow")
@ExtendWith(SharedPipeline.Resolver.class)
final class OperatorIT {

    private static final Topics TOPICS = SharedPipeline.TOPICS;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static PipelineBench bench;
    private static Path file;

    @BeforeAll
    static void start(SharedPipeline shared) {
        bench = shared.bench();
        file = shared.file();
    }

    @Test
    void overridesAreSetObeyedAndReleasedWhileTheSchemaRegistryIsDown() {
        String config = file.toString();
        bench.registry().stop();
        try (var log = new KafkaEventLog(bench.kafka(), "test",
                record -> bench.serdes().deserializer().deserialize(record.topic(), record.value()), LIMIT)) {
            call(0, "hold", "shop", "--by", "ann", "--reason", "upgrade", "--config", config);
            call(0, "hold", "*", "--by", "ann", "--reason", "bad image", "--config", config);
            assertThat(PipelineBench.overrides(config).findValuesAsText("reason")).contains("upgrade", "bad image");
            var changelog = TopicTable.whole(log, Changelogs.decision(TOPICS), InstantSource.system());
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(changelog.bytes().keySet()).as("what DECISION has read")
                            .anyMatch(key -> key.contains("hold/shop#"))
                            .anyMatch(key -> key.contains("hold/*#")));
            call(0, "release", "*", "--by", "ann", "--reason", "fixed", "--config", config);
            call(0, "release", "shop", "--by", "ann", "--config", config);
            assertThat(PipelineBench.overrides(config).findValuesAsText("reason")).doesNotContain("upgrade",
                    "bad image");
        } finally {
            bench.registry().start();
        }
    }

    @Test
    void anEmptyReasonIsRefused() {
        assertThat(call(2, "hold", "shop", "--by", "eve", "--reason", " ", "--config", file.toString()))
                .contains("the reason is empty");
        assertThat(PipelineBench.overrides(file.toString()).findValuesAsText("by"))
                .noneMatch(by -> by.startsWith("eve "));
    }

    /** As just after the first start, when the group has committed only the topics that it copies. */
    @Test
    void aGroupWithoutAnOffsetIsNotCalledMissing() {
        String group = TOPICS.decisionGroup();
        try (var log = new KafkaEventLog(bench.kafka(), "test", ConsumerRecord::value, LIMIT)) {
            assertThatThrownBy(() -> log.processedUpTo(group, TOPICS.deadLetters()))
                    .hasMessageContaining(group + " has not read " + TOPICS.deadLetters() + " yet");
        }
    }

    /** Pastes every command that the answers print, with a name and a reason. */
    @Test
    void whatAnAnswerPrintsToBeTypedWorks() {
        String shared = " --by ann --reason r";
        for (String override : List.of("hold shop", "hold '*'", "hold shop --silence", "alerts silence shop",
                "alerts silence 'name=NodeDown'", "disarm shop replace", "disarm '*'", "arm shop replace --for 1h")) {
            String answer = paste(0, override + shared);
            assertThat(PrintedCommands.in(answer)).as(answer).isNotEmpty().allSatisfy(command -> paste(0, command));
        }
        paste(0, "hold shop" + shared);
        paste(0, "alerts silence shop" + shared);
        assertThat(PrintedCommands.in(paste(2, "release shop --by bob"))).filteredOn(OperatorIT::namesAnOverride)
                .hasSize(1);
        assertThat(PrintedCommands.in(paste(2, "release shop/n1"))).filteredOn(OperatorIT::namesAnOverride)
                .as("hold, silence, and the disarming that ended the arming")
                .hasSize(3)
                .allSatisfy(command -> paste(0, command));
        assertThat(PipelineBench.overrides(file.toString()).findValuesAsText("subject")).doesNotContain("*", "shop",
                "shop/replace", "name=NodeDown");
    }

    private static boolean namesAnOverride(String command) {
        return command.contains(" --id ");
    }

    private static String paste(int exit, String command) {
        var words = new ArrayList<>(PrintedCommands.words(command.replace("NAME", "ann").replace("TEXT", "r")));
        words.addAll(List.of("--config", file.toString()));
        return call(exit, words.toArray(String[]::new));
    }

    @Test
    void anAcceptedClusterReplacesTheOldOneAndItsNodes() throws Exception {
        var restored = new ClusterId("restored");
        var node = new NodeTarget(new NodeId(restored, "n1"), "i-1", "http://127.0.0.1:1", "zone-a", List.of("data"),
                null, List.of(), Phase.EXPECTED);
        try (var publisher = new EventPublisher(bench.kafka(), "accept", bench.serdes().serializer());
                var session = AdminSessions.open(ConfigFile.read(file))) {
            publisher.send(TOPICS.targets(), node).toCompletableFuture().get(30, TimeUnit.SECONDS);
            publisher.send(TOPICS.targets(), new ClusterExpected(restored, List.of(), new ClusterUuids("old", "new")))
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);

            assertThat(call(0, "target", "accept", "restored", "--by", "ann", "--config", file.toString()))
                    .contains("UUID new");

            assertThat(session.fleet().recentChanges()).extracting(Change::text)
                    .contains("ann (not verified) requested to accept the cluster new as restored");

            assertThat(session.fleet().clusterTarget("restored"))
                    .contains(new ClusterExpected(restored, List.of(), new ClusterUuids("new", null)));
            assertThat(session.fleet().nodeTargets()).contains(node.withPhase(Phase.RETIRED));
            assertThat(call(1, "target", "accept", "restored", "--config", file.toString()))
                    .contains("nothing to accept");
        }
    }

    @Test
    void onlyANodeThatDoesNotAnswerIsRetired() throws Exception {
        var reports = bench.reports("shop");
        String node = reports.node().toString();
        reports.expect();
        reports.report(true);
        awaitState(reports.node(), NodeState.UP);
        assertThat(retire(2, node)).contains(node + " is UP. Stop it");
        reports.report(false);
        awaitState(reports.node(), NodeState.DOWN);
        try (var publisher = new EventPublisher(bench.kafka(), "retire", bench.serdes().serializer());
                var session = AdminSessions.open(ConfigFile.read(file))) {
            publisher.send(TOPICS.clusterFacts(), members("n1", "n2")).toCompletableFuture().get(30, TimeUnit.SECONDS);
            await().atMost(LIMIT).until(() -> session.fleet().members(reports.node().cluster()).contains("n1"));
            assertThat(retire(2, node)).contains("the elected master lists " + node + " as a member");
            publisher.send(TOPICS.clusterFacts(), members("n2")).toCompletableFuture().get(30, TimeUnit.SECONDS);
            await().atMost(LIMIT).until(() -> !session.fleet().members(reports.node().cluster()).contains("n1"));
            assertThat(retire(0, node)).contains(node + " is retired");
            assertThat(session.fleet().nodeTargets()).filteredOn(target -> target.node().equals(reports.node()))
                    .singleElement()
                    .satisfies(target -> assertThat(target.phase()).isEqualTo(Phase.RETIRED));
        }
    }

    @Test
    void aClusterIsRetiredOnceItIsNotConfiguredAnyMore() throws Exception {
        var gone = new ClusterId("gone");
        var reports = bench.reports("gone");
        reports.expect();
        try (var publisher = new EventPublisher(bench.kafka(), "retire", bench.serdes().serializer())) {
            publisher
                    .send(TOPICS.targets(),
                            new ClusterExpected(gone, List.of(NodeReports.VANTAGE), new ClusterUuids("uuid", null)))
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
        }
        assertThat(retire(2, "shop")).contains("shop is still in the configuration");
        var outdated =
                Files.writeString(file.resolveSibling("outdated.yaml"), Files.readString(file).replace("shop", "old"));
        assertThat(call(2, "target", "retire", "shop", "--config", outdated.toString()))
                .contains("still in the policy in force");
        assertThat(retire(2, "typo")).contains("there is no cluster 'typo'");
        assertThat(retire(0, "gone")).contains("gone is retired");
        awaitState(reports.node(), NodeState.RETIRED);
        try (var session = AdminSessions.open(ConfigFile.read(file))) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(session.fleet().clusters())
                            .filteredOn(status -> status.cluster().equals(gone))
                            .singleElement()
                            .satisfies(status -> assertThat(status.state()).isEqualTo(ClusterState.RETIRED)));
            assertThat(session.fleet().clusterTarget("gone")).as("another id may use its nodes now")
                    .contains(new ClusterExpected(gone, List.of(), ClusterUuids.NONE));
        }
    }

    private static String retire(int exit, String subject) {
        return call(exit, "target", "retire", subject, "--config", file.toString());
    }

    private static void awaitState(NodeId node, NodeState state) {
        try (var session = AdminSessions.open(ConfigFile.read(file))) {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(session.fleet().nodes())
                            .filteredOn(status -> status.target().node().equals(node))
                            .singleElement()
                            .satisfies(status -> assertThat(status.state()).isEqualTo(state)));
        }
    }

    private static ClusterFacts members(String... names) {
        var none = ClusterFacts.none(new ClusterId("shop"));
        return new ClusterFacts(none.cluster(), "agent", new TreeMap<>(Map.of(FactGroup.MEMBERSHIP, Duration.ZERO)),
                new Membership(new TreeSet<>(List.of(names)), new TreeSet<>()), none.copies(), none.allocation(),
                none.shutdowns(), none.disks(), none.scalingGroups());
    }

}
