package io.evenkeel.integration.writer;

import static io.evenkeel.core.alert.AlertName.RESTORE_NEEDED;
import static io.evenkeel.core.alert.AlertName.WRITES_REJECTED;
import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.writer.testing.TestIndex.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.actions.Effect;
import io.evenkeel.actions.elasticsearch.AdminAccess;
import io.evenkeel.actions.elasticsearch.ElasticsearchTasks;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.ReplicationProbe;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.writer.testing.TestIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code evenkeel queue restore}, and the step of a switch that waits for queued writes. All tests share one broker and
 * two clusters.
 */
@Tag("long")
@Tag("queue")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class RestoreAndSwitchFaultIT {

    @AutoClose
    private static TwoClusters clusters;

    @AutoClose
    private TestIndex index;

    @BeforeAll
    static void startClusters() throws IOException {
        clusters = new TwoClusters(Files.createTempDirectory("evenkeel-writer"));
        clusters.awaitGreen();
    }

    @BeforeEach
    void createTopics() throws InterruptedException {
        index = new TestIndex(clusters, SharedKafka.bootstrapServers());
    }

    private String command(int exitCode, String line) throws IOException {
        return WriterConfig.command(index, clusters, exitCode, line);
    }

    /** The result of a command for the only index. */
    private JsonNode result(int exitCode, String line) throws IOException {
        return Json.tree(command(exitCode, line + " --output json")).requiredAt("/0/result");
    }

    @Test
    void aWriteThatOneMappingRejectsIsReportedAndCanBeReplayed() throws Exception {
        index.startAndFill();
        index.call(STANDBY, "PUT", "/_mapping", "{\"dynamic\": \"strict\"}");

        index.write("new", "{\"colour\": \"red\"}");

        index.change(10);

        index.assertApplied(PRIMARY);
        index.awaitAlert(STANDBY, WRITES_REJECTED, "[colour]");
        index.awaitWrong(STANDBY, 1);
        index.awaitWrong(PRIMARY, 0);
        eventually(() -> assertThat(awaitingStep().read()).isInstanceOf(CallResult.Blocked.class));
        assertThat(command(1, "queue dead-letters --apply")).contains("standby refuses new", "[colour]");
        index.call(STANDBY, "PUT", "/_mapping", "{\"dynamic\": false}");
        command(0, "queue dead-letters --apply");
        index.assertApplied(STANDBY);
        index.awaitWrong(STANDBY, 0);
    }

    /** The step of a planned switch that waits for the standby. */
    private Effect awaitingStep() {
        var settings = index.settings();
        var service = new DecisionPolicy.Service(TestIndex.SERVICE, PRIMARY, STANDBY)
                .with(List.of(settings.indices().getFirst().policy()));
        var access = requireNonNull(settings.clusters().get(STANDBY));
        var task = new Command.ClusterTask(Command.ClusterTask.Kind.AWAIT_CATCH_UP,
                new Command.FailOver(TestIndex.SERVICE, PRIMARY, STANDBY, 1));
        return new ElasticsearchTasks(List.of(new AdminAccess(STANDBY, access.urls(), access.auth(), access.tls())),
                index.reader(), ReplicationProbe.NONE,
                revision -> Optional.of(DecisionPolicy.defaults(revision, List.of(service))), Duration.ofSeconds(30))
                .effect(task, "r1")
                .orElseThrow();
    }

    @Test
    void aSwitchEndsUnderLoadAndEveryEarlierWriteIsSearchable() throws Exception {
        BOTH.forEach(index::create);
        index.set(STANDBY, "refresh_interval", -1);
        IntStream.range(0, 300).forEach(i -> index.write("early-" + i, "{\"price\": -1}"));
        index.flush();
        var step = awaitingStep();
        assertThat(step.read().detail()).endsWith("lacks 300 writes from before the switch");

        index.startWriter();
        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            var _ = load.scheduleAtFixedRate(() -> index.change(50), 0, 100, TimeUnit.MILLISECONDS);
            eventually(() -> assertThat(step.read()).isInstanceOf(CallResult.Done.class));
            assertThat(index.call(STANDBY, "POST", "/_count", "{\"query\": {\"term\": {\"price\": -1}}}")
                    .path("count")
                    .asInt()).isEqualTo(300);
        }
        index.assertApplied(STANDBY);

        index.stopWriter();
        index.change(10);
        index.flush();
        assertThat(step.read()).as("later writes do not count").isInstanceOf(CallResult.Done.class);
    }

    @Test
    void theMarkerOfATransactionIsNoLag() throws Exception {
        index.startAndFill();
        try (var producer = new KafkaProducer<>(index.settings().kafka().transactionalProducer("test", index.name),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(index.topic, "a", "{}"));
            producer.commitTransaction();
        }

        eventually(() -> assertThat(awaitingStep().read()).isInstanceOf(CallResult.Done.class));
        eventually(() -> assertThat(index.backlog(STANDBY).writes()).isZero());
    }

    @Test
    void aNewStandbyGetsTheAliasAndTheIndicesWithoutATopic() throws Exception {
        index.createBehindAlias(PRIMARY);
        index.call(PRIMARY, "PUT", "-direct/_doc/1", "{}");
        index.startWriter();
        index.change(100);
        index.assertApplied(PRIMARY);
        index.takeSnapshot(PRIMARY);
        index.change(100);
        String restore = "queue restore standby --repository " + index.name;

        assertThat(command(0, restore)).contains("min old). It has no topic", "add --yes");
        assertThat(index.exists(STANDBY)).isFalse();
        assertThat(command(0, restore + " --yes")).contains("100%", "equal (compared all");

        index.assertApplied(STANDBY);
        assertThat(index.call(STANDBY, "GET", "-direct/_doc/1", "").path("found").asBoolean()).isTrue();
        assertThat(Json.tree(command(0, restore + " --output json")).findValuesAsText("plan")).hasSize(2)
                .allMatch(plan -> plan.startsWith("keep"));
    }

    @Test
    void aRestoreResumesItsOwnIndexAndOverwritesNoOther() throws Exception {
        index.startAndFill();
        index.takeSnapshot(STANDBY);
        String command = "queue restore primary --yes --repository " + index.name;
        index.call(PRIMARY, "POST", "/_close", "");
        assertThat(command(1, command)).contains("curl -X DELETE " + clusters.url(PRIMARY) + "/" + index.name);
        index.call(PRIMARY, "DELETE", "", "");
        index.change(100);

        try (var restore = index.restoreOfPrimary()) {
            var plan = restore.plan().getFirst();
            assertThatThrownBy(() -> restore.run(plan, (_, _, _) -> {
                throw new IllegalStateException("crash");
            })).hasMessage("crash");
        }
        index.awaitAlert(PRIMARY, RESTORE_NEEDED, "new history");
        command(0, command);

        index.assertApplied(PRIMARY);
    }

    @Test
    void aSnapshotThatIsOlderThanTheTopicNeedsConsent() throws Exception {
        index.startAndFill();
        index.takeSnapshot(STANDBY);
        index.write("lost", "{}");
        index.assertApplied(PRIMARY, STANDBY);
        index.deleteAllRecords();
        index.call(PRIMARY, "DELETE", "", "");
        String command = "queue restore primary --yes --repository " + index.name;

        assertThat(command(1, command)).contains("writes that Kafka has deleted", "--accept-loss");
        assertThat(index.exists(PRIMARY)).isFalse();
        assertThat(result(1, command + " --accept-loss").required("succeeded").asBoolean()).isFalse();
        assertThat(index.documents(PRIMARY)).isNotEmpty().doesNotContainKey("lost");
    }

    @Test
    void aStandbyFromLastNightsSnapshotIsNotReadyUntilItIsRepaired() throws Exception {
        index.create(PRIMARY);
        IntStream.range(0, 30).forEach(i -> index.writeDirectly("old-" + i, "{\"price\": 1}", PRIMARY));
        index.set(PRIMARY, "blocks.write", true);
        index.takeSnapshot(PRIMARY);
        index.set(PRIMARY, "blocks.write", false);
        IntStream.range(0, 10).forEach(i -> index.writeDirectly("old-" + i, "{\"price\": 2}", PRIMARY));
        index.startWriter();
        index.change(20);
        index.assertApplied(PRIMARY);

        var restored = result(1, "queue restore standby --yes --repository " + index.name);

        assertThat(restored.required("succeeded").asBoolean()).isFalse();
        assertThat(requireNonNull(index.read(STANDBY).comparison()).wrong()).isEqualTo(10);
        assertThat(awaitingStep().read()).isInstanceOf(CallResult.Blocked.class);
        command(0, "queue repair shop --from primary --yes");
        index.assertApplied(PRIMARY, STANDBY);
        assertThat(awaitingStep().read()).isInstanceOf(CallResult.Done.class);
    }

    @Test
    void aReplayIntoABlockedIndexSaysWhyItDoesNotAdvance() throws Exception {
        index.startAndFill();
        index.set(STANDBY, "blocks.write", true);

        assertThat(command(1, "queue restore standby --replay-only --yes")).contains("deleted directly will return",
                "has a write block");
    }
}
