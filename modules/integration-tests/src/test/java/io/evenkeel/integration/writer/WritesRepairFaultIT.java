package io.evenkeel.integration.writer;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.writer.testing.TestIndex.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.writer.testing.TestIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ordinary procedures and mistakes that leave a cluster wrong, and the commands that repair it. */
@Tag("long")
@Tag("queue")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
@Tag("on-whole-opensearch")
final class WritesRepairFaultIT {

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

    private CompareOutput report(int exitCode, String line) throws IOException {
        return CompareOutput.parse(command(exitCode, line + " --output json"));
    }

    /** The result of a subcommand of {@code queue} for the only index. */
    private JsonNode result(int exitCode, String line) throws IOException {
        return Json.tree(command(exitCode, line + " --output json")).requiredAt("/0/result");
    }

    @Test
    void writesInFlightAreNoDifference() throws Exception {
        index.startAndFill();
        index.load(4_000);
        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            var _ = load.scheduleAtFixedRate(() -> index.change(20), 0, 20, TimeUnit.MILLISECONDS);
            for (int pass = 0; pass < 6; pass++) {
                index.set(STANDBY, "blocks.write", pass % 3 == 1);
                command(0, "compare shop --full");
            }
        }
    }

    @Test
    void aTopicThatIsDeletedWhileTheStandbyLagsLeavesADifference() throws Exception {
        index.startAndFill();
        index.set(STANDBY, "blocks.write", true);
        IntStream.range(0, 120).forEach(i -> index.write("lost-" + i, "{}"));
        index.assertApplied(PRIMARY);
        index.stopWriter();
        index.createTopicAgain();
        index.set(STANDBY, "blocks.write", false);
        assertThat(index.read(STANDBY).problem()).contains("not compared");

        index.raiseEpoch();

        index.awaitWrong(STANDBY, 120);
        index.awaitCheckpoint(STANDBY);
        assertThat(command(1, "queue repair shop --from primary"))
                .contains("write 120 documents from primary to standby", "add --yes");
        assertThat(index.documents(STANDBY)).doesNotContainKey("lost-0");
        command(0, "queue repair shop --from primary --yes");
        index.assertApplied(PRIMARY, STANDBY);
    }

    @Test
    void directWritesCountAgainstTheSideThatGotThemAndAReplayKeepsTheRepair() throws Exception {
        index.startAndFill();
        index.set(PRIMARY, "gc_deletes", "60s");
        IntStream.range(0, 30).forEach(i -> index.write("newest-" + i, "{}"));
        index.assertApplied(PRIMARY, STANDBY);

        IntStream.range(0, 30).forEach(i -> index.call(PRIMARY, "DELETE", "/_doc/newest-" + i, ""));

        index.awaitWrong(PRIMARY, 30);
        index.awaitWrong(STANDBY, 0);
        assertThat(command(0, "queue repair shop --yes")).contains("write 30 documents from the topic to primary");
        index.write("newest-29", "{\"price\": 1}");
        index.assertApplied(PRIMARY, STANDBY);
        command(0, "queue restore primary --replay-only --yes");
        index.assertApplied(PRIMARY);
    }

    @Test
    void aRepairRefusesASourceThatLagsOrNeedsARestore() throws Exception {
        index.startAndFill();
        index.call(STANDBY, "PUT", "/_doc/extra", "{}");
        index.set(PRIMARY, "blocks.write", true);
        index.change(5);
        index.flush();
        String repair = "queue repair shop --from primary --delete --yes";

        assertThat(command(4, repair)).contains("is 5 writes behind");
        index.call(PRIMARY, "DELETE", "", "");
        index.create(PRIMARY);
        assertThat(command(4, repair)).contains("needs restore");
        assertThat(index.documents(STANDBY)).containsKey("extra");
    }

    @Test
    void moreDifferencesThanFitIntoMemoryAreCountedAndRepaired() throws Exception {
        index.startAndFill();
        index.stopWriter();
        for (int bulk = 0; bulk < 50; bulk++) {
            index.call(PRIMARY, "POST", "/_bulk?filter_path=errors", "{\"index\": {}}\n{}\n".repeat(250));
        }

        var repair = report(0, "queue repair shop --from primary --yes");

        assertThat(repair.repaired()).isEqualTo(12_500);
        assertThat(repair.row().plan()).singleElement().matches(line -> line.text().contains("12,500"));
    }

    @Test
    void routingAndHighVersionsAreReportedBeforeTheFirstWrite() throws Exception {
        BOTH.forEach(index::create);
        index.call(PRIMARY, "PUT", "/_doc/a?routing=tenant", "{}");
        index.call(STANDBY, "PUT", "/_doc/a?version_type=external&version=1795341720000", "{}");
        index.write("a", "{\"price\": 1}");
        index.change(100);

        index.startWriter();

        index.awaitAlert(PRIMARY, AlertName.WRITES_STOPPED, "custom routing");
        index.awaitAlert(STANDBY, AlertName.WRITES_STOPPED, "set its epoch to 2");
        BOTH.forEach(cluster -> assertThat(index.documents(cluster)).containsOnlyKeys("a"));
        index.call(PRIMARY, "DELETE", "/_doc/a?routing=tenant", "");
        index.assertApplied(PRIMARY);
        index.raiseEpoch();
        index.change(100);
        index.assertApplied(PRIMARY, STANDBY);
        command(0, "compare shop --full");
    }

    @Test
    void aTopicThatHasGainedPartitionsIsDrained() throws Exception {
        index.startAndFill();
        index.set(STANDBY, "blocks.write", true);
        index.change(400);
        index.growTopic(3);
        index.change(400);
        BOTH.forEach(cluster -> index.awaitAlert(cluster, AlertName.WRITES_STOPPED, "Set partitions to 3"));
        index.set(STANDBY, "blocks.write", false);

        index.raiseEpoch();
        index.awaitNoLag(PRIMARY, STANDBY);
        command(0, "queue dead-letters --apply");

        index.assertApplied(PRIMARY, STANDBY);
        command(0, "compare shop --full");
    }

    @Test
    void theWritesOfAWrongPartitionerAreAppliedUnlessTheirIdHasALaterRecord() throws Exception {
        index.startAndFill();
        IntStream.range(0, 20).forEach(i -> index.writeMisplaced("moved-" + i, "{\"price\": 1}"));
        index.send(null, "\"quoted\"", "{}");
        index.awaitNoLag(PRIMARY, STANDBY);
        index.write("moved-0", "{\"price\": 2}");
        index.delete("moved-1");
        index.flush();

        var listed = result(1, "queue dead-letters");
        assertThat(listed.path("counts"))
                .isEqualTo(Json.tree("{\"PENDING\": 36, \"MALFORMED\": 2, \"SUPERSEDED\": 4}"));
        assertThat(listed.findValuesAsText("reason")).anyMatch(reason -> reason.contains("murmur2_random"));
        command(0, "queue dead-letters --apply");

        index.assertApplied(PRIMARY, STANDBY);
        assertThat(result(0, "queue dead-letters").at("/counts/APPLIED").asInt()).isEqualTo(36);
        index.deleteAllRecords();
        var expired = result(0, "queue dead-letters --apply");
        assertThat(expired.at("/counts/EXPIRED").asInt()).isEqualTo(40);
        assertThat(expired.requiredAt("/applied/written").asInt()).isZero();
    }

    @Test
    void aReplayNeitherUndoesAnAppliedDeadLetterNorStallsAtIt() throws Exception {
        index.startAndFill();
        index.write("a", "{\"price\": 1}");
        index.assertApplied(PRIMARY, STANDBY);
        index.writeMisplaced("a", "{\"price\": 2}");
        index.awaitNoLag(PRIMARY, STANDBY);
        command(0, "queue dead-letters --apply");

        command(0, "queue restore standby --replay-only --yes");

        index.assertApplied(PRIMARY, STANDBY);
    }

    @Test
    void aWriteThatLosesAgainstDirectUpdatesIsADeadLetterAndNotLost() throws Exception {
        index.startAndFill();
        index.write("a", "{\"price\": 1}");
        index.assertApplied(PRIMARY, STANDBY);
        index.stopWriter();
        index.writeDirectly("a", "{\"price\": 1}", PRIMARY, PRIMARY, STANDBY, STANDBY);
        index.write("a", "{\"price\": 2}");
        index.change(50);
        index.flush();

        index.startWriter();

        index.awaitNoLag(PRIMARY, STANDBY);
        assertThat(result(0, "queue dead-letters --apply").at("/counts/PENDING").asInt()).isEqualTo(2);
        index.assertApplied(PRIMARY, STANDBY);
    }

    @Test
    void oddDocumentsAreComparedAndCopiedExactly() throws Exception {
        index.startAndFill();
        String odd = "{\"z\": 1e9999999999, \"_a\": [1.10, {\"_source\": {}}], \"deep\": " + "[".repeat(997)
                + "]".repeat(997) + "}";
        BOTH.forEach(cluster -> index.call(cluster, "PUT", "/_mapping",
                "{\"properties\": {\"raw\": {\"enabled\": false}}}"));
        index.call(PRIMARY, "PUT", "/_doc/odd", "{\"raw\": " + odd + "}");
        index.call(PRIMARY, "PUT", "/_doc/same", "{\"a\": 1, \"b\": null}");
        index.call(STANDBY, "PUT", "/_doc/same", "{\"b\":null,\n\"a\":1}");

        assertThat(report(0, "queue repair shop --from primary --yes").repaired()).isOne();

        assertThat(Indices.call(clusters.url(STANDBY), "GET", "/" + index.name + "/_source/odd", "")).contains(odd);
    }

    @Test
    void aFilteredAliasIsRefusedAndItsWriterLeavesTheGroup() throws Exception {
        index.createBehindAlias(PRIMARY);
        index.startAndFill();

        index.call(PRIMARY, "PUT", "-000001/_alias/" + index.name, "{\"filter\": {\"term\": {\"price\": 1}}}");

        index.awaitAlert(PRIMARY, AlertName.WRITES_STOPPED, "has a filter");
        eventually(() -> assertThat(index.members(PRIMARY)).isEmpty());
    }

    @Test
    void aNewMappingMayTakeWhatTheOldOneHasRejected() throws Exception {
        BOTH.forEach(index::createBehindAlias);
        index.startAndFill();
        BOTH.forEach(cluster -> index.call(cluster, "PUT", "-2", "{\"mappings\": {\"dynamic\": false}}"));
        BOTH.forEach(cluster -> index.reindex(cluster, source -> source));
        index.write("text", "{\"price\": \"free\"}");
        index.change(20);
        index.awaitNoLag(PRIMARY, STANDBY);

        command(0, "queue swap %1$s %1$s-2 --yes".formatted(index.name));

        index.assertApplied(PRIMARY, STANDBY);
    }

    @Test
    void anIndexThatRefusesEveryWriteMakesNoDeadLetter() throws Exception {
        index.startAndFill();
        index.set(STANDBY, "default_pipeline", "missing");
        index.change(200);
        eventually(() -> assertThat(index.status(STANDBY).whyNotReady()).get()
                .asString()
                .contains("[missing] does not exist"));

        index.set(STANDBY, "default_pipeline", "_none");

        index.assertApplied(STANDBY);
        assertThat(index.deadLetters(STANDBY)).isEmpty();
    }

    @Test
    void aPipelineThatFailsDropsOrAddsTheTimeHoldsNothingUp() throws Exception {
        assumeTrue(TwoClusters.hasAllModules());
        for (var cluster : BOTH) {
            clusters.call(cluster, "PUT", "/_ingest/pipeline/strict",
                    """
                            {"processors": [{"drop": {"if": "ctx.draft == true"}}, {"convert": {"field": "price", "type": "long"}},
                                            {"set": {"field": "at", "value": "{{_ingest.timestamp}}"}}]}""");
            index.createBehindAlias(cluster);
            index.set(cluster, "default_pipeline", "strict");
        }
        index.send(null, "no price", "{}");
        index.send(null, "draft", "{\"draft\": true}");
        IntStream.range(0, 300).forEach(i -> index.write("good-" + i, "{\"price\": 1}"));

        index.startWriter();

        index.awaitNoLag(PRIMARY, STANDBY);
        BOTH.forEach(cluster -> assertThat(index.deadLetters(cluster)).hasSize(2));
        assertThat(report(0, "compare shop --full").coverage()).isEqualTo(Coverage.all(300));
        index.call(STANDBY, "DELETE", "/_doc/good-7", "");
        assertThat(report(0, "queue repair shop --yes").repaired()).isOne();
    }

    @Test
    void aReindexedCopyCatchesUpBeforeItGetsTheAlias() throws Exception {
        BOTH.forEach(index::createBehindAlias);
        index.writeDirectly("old", "{}", PRIMARY, STANDBY);
        index.startAndFill();
        BOTH.forEach(cluster -> index.call(cluster, "PUT", "-2", ""));
        String swap = "queue swap %1$s %1$s-2 --yes".formatted(index.name);
        assertThat(result(1, swap).required("swapped").asBoolean()).isFalse();
        BOTH.forEach(cluster -> index.reindex(cluster, source -> source));

        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            var watch = load.scheduleAtFixedRate(() -> {
                index.change(10);
                BOTH.forEach(
                        cluster -> assertThat(index.status(cluster).alerts().values()).allMatch(Optional::isEmpty));
            }, 0, 20, TimeUnit.MILLISECONDS);
            command(0, swap);
            assertThat(watch.isDone()).as("an alert has fired").isFalse();
        }

        BOTH.forEach(cluster -> index.call(cluster, "DELETE", "-000001", ""));
        index.change(10);
        index.assertApplied(PRIMARY, STANDBY);
        assertThat(result(0, swap).required("comparisons")).as("no cluster is left to swap").isEmpty();
    }

}
