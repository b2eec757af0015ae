package io.evenkeel.cli.writer;

import static io.evenkeel.cli.writer.TestIndex.eventually;
import static io.evenkeel.cli.writer.TwoClusters.BOTH;
import static io.evenkeel.cli.writer.TwoClusters.PRIMARY;
import static io.evenkeel.cli.writer.TwoClusters.STANDBY;
import static io.evenkeel.core.alert.AlertName.RESTORE_NEEDED;
import static io.evenkeel.core.alert.AlertName.WRITES_DELAYED;
import static io.evenkeel.core.alert.AlertName.WRITES_REJECTED;
import static io.evenkeel.core.alert.AlertName.WRITES_STOPPED;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.actions.Effect;
import io.evenkeel.actions.elasticsearch.AdminAccess;
import io.evenkeel.actions.elasticsearch.ElasticsearchTasks;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.writer.ClusterAccess;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.apply.RejectedWrites;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.restore.Restore;
import io.evenkeel.writer.restore.RestoreRequest;
import io.evenkeel.writer.restore.SnapshotAges;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The writer and the restore, with indices and topics that break. All tests share one broker and two clusters. */
final class WriterFaultIT {

    private static final ServiceId SEARCH = new ServiceId("search");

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

    @Test
    void aStandbyWithAFullDiskDoesNotStopThePrimaryAndCatchesUp() throws Exception {
        index.startAndFill();
        var members = index.members(STANDBY);
        var blockedAt = Instant.now();

        // The block that Elasticsearch sets at the flood stage.
        index.set(STANDBY, "blocks.read_only_allow_delete", true);
        index.change(500);

        index.assertApplied(PRIMARY);
        index.awaitAlert(STANDBY, WRITES_DELAYED, "429 cluster_block_exception");
        eventually(() -> assertThat(index.status(STANDBY).lag()).hasValue(500));
        assertThat(index.backlog(STANDBY).writes()).isEqualTo(500);
        assertThat(index.backlog(STANDBY).oldest()).isBetween(blockedAt, Instant.now());
        assertThat(index.backlog(PRIMARY)).isEqualTo(new QueueReading.Backlog(0, null, 0));
        index.set(STANDBY, "blocks.read_only_allow_delete", false);
        index.assertApplied(STANDBY);
        assertThat(index.members(STANDBY)).isEqualTo(members);
        assertThat(index.deadLetters(STANDBY)).isEmpty();
        eventually(() -> assertThat(index.status(STANDBY).alerts()).containsEntry(WRITES_DELAYED, ""));
    }

    @Test
    void aRetriedWriteDoesNotReviveADeletedDocument() throws Exception {
        try (var proxy = new BusyShardProxy(clusters.url(STANDBY))) {
            BOTH.forEach(index::create);
            index.standbyUrl = proxy.url();
            index.write("gone", "{}");
            index.delete("gone");
            index.flush();

            index.startWriter();

            index.assertApplied(STANDBY);
            assertThat(proxy.hasRejected()).isTrue();
        }
    }

    @Test
    void badRecordsBecomeDeadLettersAndTheRestIsApplied() throws Exception {
        index.write("indented \"ü\"\n", "{\r\n  \"price\": 1\n}\n");
        index.write("victim", "{}");
        index.send(null, "injection", "{}\n{\"delete\":{\"_id\":\"victim\"}}");
        index.send(null, "x".repeat(513), "{}");
        index.send(0, "in both partitions", null);
        index.send(1, "in both partitions", null);

        index.startAndFill();

        assertThat(index.deadLetters(PRIMARY)).allMatch(letter -> letter.contains("topic=" + index.topic))
                .satisfiesExactlyInAnyOrder(letter -> assertThat(letter).contains("victim", "exactly one JSON object"),
                        letter -> assertThat(letter).contains("1 to 512 bytes, but has 513"),
                        letter -> assertThat(letter).contains("partitioner=murmur2_random"));
        assertThat(index.backlog(STANDBY).rejected()).as("both have rejected them").isZero();
    }

    @Test
    void largeBatchesAreSplitAndATooLargeDocumentBecomesADeadLetter() throws Exception {
        for (int i = 0; i < 150; i++) {
            index.write("large-" + i, "{\"text\": \"" + "x".repeat(10_000) + "\"}");
        }
        // Kafka takes it, but not with the headers of a dead letter.
        index.send(null, "huge", "{\"text\": \"" + "x".repeat((1 << 20) - 200) + "\"}");
        index.flush();

        index.startAndFill();

        assertThat(index.deadLetters(PRIMARY)).singleElement()
                .asString()
                .contains("http.max_content_length", "truncated=true");
    }

    @Test
    void aWriteThatOneMappingRejectsIsReportedAndCanBeReplayed() throws Exception {
        index.startAndFill();
        index.call(STANDBY, "PUT", "/_mapping", "{\"dynamic\": \"strict\"}");

        index.write("new", "{\"colour\": \"red\"}");

        index.assertApplied(PRIMARY);
        index.awaitAlert(STANDBY, WRITES_REJECTED, "[colour]");
        assertThat(new RejectedWrites(index.settings()).summarize()).containsOnlyKeys(index.copy(STANDBY));
        assertThat(index.backlog(PRIMARY).rejected()).isZero();
        eventually(() -> assertThat(awaitingStep().read()).isEqualTo(
                new CallResult.Blocked("standby/" + index.name + " lacks 1 writes that only it has rejected")));
        assertThat(index.command(1, "restore standby --replay-only --yes")).contains("DIFFERS");
        assertThat(index.backlog(STANDBY).rejected()).isEqualTo(1);
        index.call(STANDBY, "PUT", "/_mapping", "{\"dynamic\": false}");
        index.command(0, "restore standby --replay-only --yes");
        index.assertApplied(STANDBY);
        assertThat(index.backlog(STANDBY).rejected()).isZero();
    }

    @Test
    void aClusterThatReturnsEmptyNeedsARestoreAndGetsNoIndex() throws Exception {
        index.startAndFill();

        index.call(PRIMARY, "DELETE", "", "");
        assertThat(index.backlog(PRIMARY).writes()).isZero();
        assertThat(index.read(PRIMARY).needsRestore()).isTrue();
        assertThat(index.reader().findLoss(new Command.FailOver(SEARCH, STANDBY, PRIMARY, 1))).isPresent();
        index.change(10);

        index.awaitAlert(PRIMARY, RESTORE_NEEDED, "does not exist");
        index.assertApplied(STANDBY);
        assertThat(index.exists(PRIMARY)).isFalse();
        eventually(() -> assertThat(index.members(PRIMARY)).isEmpty());
        index.create(PRIMARY);
        index.awaitAlert(PRIMARY, RESTORE_NEEDED, "new history");
        assertThat(index.documents(PRIMARY)).isEmpty();
    }

    @Test
    void aStandbyThatLacksOlderDocumentsNeedsARestore() throws Exception {
        BOTH.forEach(index::create);
        index.call(PRIMARY, "PUT", "/_doc/old", "{}");
        index.write("old", "{\"price\": 2}");
        index.change(10);

        index.startWriter();

        index.assertApplied(PRIMARY);
        index.awaitAlert(STANDBY, RESTORE_NEEDED, "had 1 before the first queued write");
        assertThat(index.documents(STANDBY)).isEmpty();
    }

    @Test
    void expiredOffsetsResumeFromTheCheckpointButAGapNeedsARestore() throws Exception {
        index.startAndFill();
        index.set(STANDBY, "blocks.write", true);
        index.change(10);
        index.assertApplied(PRIMARY);
        index.awaitCheckpoint(PRIMARY);
        index.stopWriter();
        eventually(() -> assertThat(index.members(PRIMARY)).isEmpty());

        index.admin.deleteConsumerGroups(List.of(index.copy(PRIMARY).group())).all().get();
        index.deleteAllRecords();
        index.change(20);
        index.startWriter();

        index.assertApplied(PRIMARY);
        index.awaitAlert(STANDBY, RESTORE_NEEDED, "Kafka has deleted 10 writes");
    }

    @Test
    void aChangedTopicStopsTheWriterUntilANewOneHasAHigherEpoch() throws Exception {
        index.startAndFill();

        index.admin.createPartitions(Map.of(index.topic, NewPartitions.increaseTo(3))).all().get();
        index.awaitAlert(PRIMARY, WRITES_STOPPED, "has grown from 2 to 3 partitions");
        index.createTopicAgain();
        index.change(500);
        index.awaitAlert(PRIMARY, WRITES_STOPPED, "Set the epoch of the index to 2");
        index.stopWriter();
        index.epoch = 2;

        index.startAndFill();
        assertThat(index.deadLetters(PRIMARY)).isEmpty();
    }

    @Test
    void aRolloverStopsTheWriterWithoutACommit() throws Exception {
        index.createBehindAlias(PRIMARY);
        index.startAndFill();
        var before = index.documents(PRIMARY);

        index.call(PRIMARY, "POST", "/_rollover", "");
        index.change(10);

        index.awaitAlert(PRIMARY, WRITES_STOPPED, "is an alias of 2 indices");
        index.assertApplied(STANDBY);
        assertThat(index.lag(PRIMARY)).isEqualTo(10);
        assertThat(index.documents(PRIMARY)).isEqualTo(before);
    }

    @Test
    void aForeignVersionOrAnAsyncTranslogStopsTheWriter() throws Exception {
        index.startAndFill();

        index.set(STANDBY, "translog.durability", "async");
        index.call(PRIMARY, "PUT", "/_doc/a?version_type=external&version=1795341720000", "{}");
        index.write("a", "{\"price\": 1}");

        index.awaitAlert(STANDBY, WRITES_STOPPED, "index.translog.durability");
        index.awaitAlert(PRIMARY, WRITES_STOPPED, "has version 1795341720000");
        assertThat(index.lag(PRIMARY)).isEqualTo(1);
    }

    /** The step of a planned switch that waits for the standby. */
    private Effect awaitingStep() {
        var settings = index.settings();
        var service = new DecisionPolicy.Service(SEARCH, PRIMARY, STANDBY)
                .with(List.of(settings.indices().getFirst().policy()));
        var access = requireNonNull(settings.clusters().get(STANDBY));
        var task = new Command.ClusterTask(Command.ClusterTask.Kind.AWAIT_CATCH_UP,
                new Command.FailOver(SEARCH, PRIMARY, STANDBY, 1));
        return new ElasticsearchTasks(
                List.of(new AdminAccess(STANDBY, access.urls(), access.authorization(), access.tls())), index.reader(),
                revision -> Optional.of(DecisionPolicy.defaults(revision, List.of(service))), Duration.ofSeconds(30))
                .effect(task, "r1")
                .orElseThrow();
    }

    private void leaveStandbyToAnotherConsumer() {
        index.groups = "{standby: " + index.name + OtherConsumer.GROUP_SUFFIX + "}";
        BOTH.forEach(index::create);
    }

    @Test
    void aSwitchEndsUnderLoadWithAnotherConsumerAndEveryEarlierWriteIsSearchable() throws Exception {
        leaveStandbyToAnotherConsumer();
        index.set(STANDBY, "refresh_interval", -1);
        IntStream.range(0, 300).forEach(i -> index.write("early-" + i, "{\"price\": -1}"));
        index.flush();
        var step = awaitingStep();
        assertThat(step.read().detail()).endsWith("lacks 300 writes from before the switch");

        try (var _ = new OtherConsumer(index)) {
            try (var load = Executors.newSingleThreadScheduledExecutor()) {
                var _ = load.scheduleAtFixedRate(() -> index.change(50), 0, 100, TimeUnit.MILLISECONDS);
                eventually(() -> assertThat(step.read()).isInstanceOf(CallResult.Done.class));
                assertThat(index.call(STANDBY, "POST", "/_count", "{\"query\": {\"term\": {\"price\": -1}}}")
                        .path("count")
                        .asInt()).isEqualTo(300);
            }
            index.assertApplied(STANDBY);
        }

        index.change(10);
        index.flush();
        assertThat(step.read()).as("later writes do not count").isInstanceOf(CallResult.Done.class);
    }

    @Test
    void theMarkerOfATransactionIsNoLag() throws Exception {
        leaveStandbyToAnotherConsumer();
        try (var producer = new KafkaProducer<>(index.settings().kafka().transactionalProducer("test", index.name),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(index.topic, 0, "a", "{}"));
            producer.commitTransaction();
        }
        eventually(() -> assertThat(index.backlog(STANDBY).writes()).isPositive());

        index.admin
                .alterConsumerGroupOffsets(index.copy(STANDBY).group(),
                        Map.of(new TopicPartition(index.topic, 0), new OffsetAndMetadata(1)))
                .all()
                .get();

        assertThat(index.backlog(STANDBY).writes()).isZero();
        assertThat(awaitingStep().read()).isInstanceOf(CallResult.Done.class);
    }

    @Test
    void anIndexOfAnotherConsumerNeedsARestoreWithoutLagAndGetsIt() throws Exception {
        leaveStandbyToAnotherConsumer();
        index.startWriter();
        index.change(100);
        index.assertApplied(PRIMARY);
        String restore = "restore standby --replay-only --yes";
        try (var _ = new OtherConsumer(index)) {
            index.assertApplied(STANDBY);
            assertThat(index.read(STANDBY).problem()).isEmpty();

            index.call(STANDBY, "DELETE", "", "");
            index.create(STANDBY);

            assertThat(index.backlog(STANDBY).writes()).isZero();
            assertThat(index.read(STANDBY).needsRestore()).isTrue();
            assertThat(index.command(1, restore)).contains("has members. Stop them");
        }

        var restored = new FutureTask<>(() -> index.command(0, restore));
        Thread.startVirtualThread(restored);
        eventually(() -> assertThat(index.read(STANDBY).needsRestore()).isFalse());
        try (var _ = new OtherConsumer(index)) {
            restored.get(2, TimeUnit.MINUTES);
            index.assertApplied(STANDBY);
        }
    }

    @Test
    void anAlertFiresWithoutASnapshotOfHalfTheRetention() throws Exception {
        index.startAndFill();
        var indices = index.settings().indices();
        try (var clients = new WriterClients(index.settings())) {
            var ages = new SnapshotAges(clients);
            assertThat(ages.check(indices, Instant.now()).getFirst().status()).isEqualTo(Alert.Status.FIRING);

            takeSnapshot(STANDBY);

            assertThat(ages.check(indices, Instant.now().plus(Duration.ofHours(83))).getFirst().status())
                    .isEqualTo(Alert.Status.RESOLVED);
            assertThat(ages.check(indices, Instant.now().plus(Duration.ofHours(85))).getFirst().lines())
                    .anyMatch(line -> line.startsWith("standby: the newest is from"));
        }
    }

    @Test
    void aClusterThatIsDownAtTheFirstCheckRaisesNoAlertAboutSnapshots() throws Exception {
        index.startAndFill();
        var settings = index.settings();
        var access = new HashMap<>(settings.clusters());
        access.computeIfPresent(STANDBY, (_, real) -> new ClusterAccess(List.of(URI.create("http://127.0.0.1:1")),
                real.authorization(), real.tls()));

        try (var clients = new WriterClients(new WriterSettings(settings.kafka(), settings.topics(), settings.indices(),
                access, WriterSettings.CHECKPOINT_INTERVAL))) {
            assertThat(new SnapshotAges(clients).check(settings.indices(), Instant.now())).isEmpty();
        }
    }

    /** Of all indices whose names start with that of the test's index. The repository has that name too. */
    private void takeSnapshot(ClusterId source) {
        String repository = "/_snapshot/" + index.name;
        BOTH.forEach(cluster -> clusters.call(cluster, "PUT", repository + "?verify=false",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"%s\", \"readonly\": %s}}".formatted(index.name,
                        !cluster.equals(source))));
        clusters.call(source, "PUT", repository + "/nightly?wait_for_completion=true",
                "{\"indices\": \"" + index.name + "*\", \"include_global_state\": false}");
    }

    private Restore restoreOfPrimary() {
        return new Restore(index.settings(), new RestoreRequest(PRIMARY, List.of(), index.name, null, STANDBY, false));
    }

    @Test
    void aSnapshotOfALaggingClusterIsReplayedFromItsOffsets() throws Exception {
        index.startAndFill();
        index.deleteAllRecords();
        index.set(STANDBY, "default_pipeline", "missing-in-the-standby");
        clusters.call(PRIMARY, "PUT", "/_ingest/pipeline/missing-in-the-standby", "{\"processors\": []}");
        index.change(500);
        index.assertApplied(PRIMARY);
        index.awaitCheckpoint(STANDBY);
        takeSnapshot(STANDBY);
        index.call(PRIMARY, "DELETE", "", "");
        index.awaitAlert(PRIMARY, RESTORE_NEEDED, "does not exist");

        try (var restore = restoreOfPrimary()) {
            var plan = restore.plan().getFirst();
            assertThat(plan.description()).contains("replay 500 writes");
            assertThat(restore.run(plan, (_, _, _) -> {}).succeeded()).isTrue();
        }

        index.assertApplied(PRIMARY);
        eventually(() -> assertThat(index.status(PRIMARY).needsRestore()).isFalse());
    }

    @Test
    void aNewStandbyGetsTheAliasAndTheIndicesWithoutATopic() throws Exception {
        index.createBehindAlias(PRIMARY);
        index.call(PRIMARY, "PUT", "-direct/_doc/1", "{}");
        index.startWriter();
        index.change(100);
        index.assertApplied(PRIMARY);
        takeSnapshot(PRIMARY);
        index.change(100);
        String restore = "restore standby --repository " + index.name;

        assertThat(index.command(0, restore)).contains("min old). It has no topic", "add --yes");
        assertThat(index.exists(STANDBY)).isFalse();
        assertThat(index.command(0, restore + " --yes")).contains("100%", "sampled documents differ");

        index.assertApplied(STANDBY);
        assertThat(index.call(STANDBY, "GET", "-direct/_doc/1", "").path("found").asBoolean()).isTrue();
        assertThat(Json.tree(index.command(0, restore + " --output json")).findValuesAsText("plan")).hasSize(2)
                .allMatch(plan -> plan.startsWith("keep"));
    }

    @Test
    void aRestoreResumesItsOwnIndexAndOverwritesNoOther() throws Exception {
        index.startAndFill();
        takeSnapshot(STANDBY);
        String command = "restore primary --yes --repository " + index.name;
        index.call(PRIMARY, "POST", "/_close", "");
        assertThat(index.command(1, command)).contains("curl -X DELETE " + clusters.url(PRIMARY) + "/" + index.name);
        index.call(PRIMARY, "DELETE", "", "");
        index.change(100);

        try (var restore = restoreOfPrimary()) {
            var plan = restore.plan().getFirst();
            assertThatThrownBy(() -> restore.run(plan, (_, _, _) -> {
                throw new IllegalStateException("crash");
            })).hasMessage("crash");
        }
        index.awaitAlert(PRIMARY, RESTORE_NEEDED, "new history");
        index.command(0, command);

        index.assertApplied(PRIMARY);
    }

    @Test
    void aSnapshotThatIsOlderThanTheTopicNeedsConsent() throws Exception {
        index.startAndFill();
        takeSnapshot(STANDBY);
        index.write("lost", "{}");
        index.assertApplied(PRIMARY, STANDBY);
        index.deleteAllRecords();
        index.call(PRIMARY, "DELETE", "", "");
        String command = "restore primary --yes --repository " + index.name;

        assertThat(index.command(1, command)).contains("writes that Kafka has deleted", "--accept-loss");
        assertThat(index.exists(PRIMARY)).isFalse();
        assertThat(index.command(1, command + " --accept-loss")).contains("DIFFERS");
        assertThat(index.documents(PRIMARY)).isNotEmpty().doesNotContainKey("lost");
    }
}
