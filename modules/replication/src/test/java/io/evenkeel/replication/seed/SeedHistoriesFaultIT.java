package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.SeedRules.Action;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What applications and operators do to the two indices while a copy is seeded. */
@Tag("long")
@Tag("seeding")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class SeedHistoriesFaultIT extends SeedFixture {

    private static final List<Action> STEPS =
            List.of(Action.NOTE, Action.UPLOAD, Action.RESTORE, Action.STORE_POSITIONS, Action.HAND_OVER);

    static List<Action> steps() {
        return STEPS;
    }

    private void stopAt(Action action) throws Exception {
        try (var steps = begin()) {
            steps.advanceTo(action);
        }
    }

    @Test
    void aSnapshotWithNumbersButNotTheirWritesLosesNothing() throws Exception {
        boolean hadGap = false;
        for (int attempt = 0; attempt < 10 && !hadGap; attempt++) {
            shop.call(PRIMARY, "DELETE", "/@", "");
            Indices.send(shop.url(STANDBY), "DELETE", "/" + shop.name + ",evenkeel-replication?ignore_unavailable", "");
            ledger.create(1, "'number_of_replicas': 0");
            hadGap = seedWhileCreating();
            assertEndsEqual();
        }
        assertThat(hadGap).as("a snapshot had a gap").isTrue();
    }

    /** Nothing is updated or deleted, so each sequence number without a document is a write that the snapshot lacks. */
    private boolean seedWhileCreating() throws Exception {
        var next = new AtomicInteger();
        var isDone = new AtomicBoolean();
        try (var steps = begin(); var writers = Executors.newFixedThreadPool(4)) {
            var running = IntStream.range(0, 4).mapToObj(_ -> writers.submit(() -> {
                while (!isDone.get()) {
                    int first = next.getAndAdd(500);
                    ledger.write(PRIMARY, first, first + 500);
                }
            })).toList();
            try {
                await().until(() -> next.get() > 3_000);
                steps.takeSnapshot();
            } finally {
                isDone.set(true);
            }
            for (var writer : running) {
                writer.get();
            }
            steps.advanceTo(Action.STORE_POSITIONS);
        }
        return shop.count(STANDBY,
                "@") <= shop.get(STANDBY, "/@/_stats?level=shards").findPath("seq_no").path("max_seq_no").asLong();
    }

    @Test
    void theCopyGetsTheSettingsOfACopyByDocumentsAndItsAliasOnlyLater() throws Exception {
        shop.call(PRIMARY, "PUT", "/@/_alias/@-live", "");
        shop.call(PRIMARY, "PUT", "/@/_settings", """
                {'blocks.write': true, 'routing.allocation.require._name': 'primary', 'translog.durability': 'async',
                 'auto_expand_replicas': '0-all', 'refresh_interval': '7s', 'max_result_window': 500,
                 'search.slowlog.threshold.query.warn': '1s', 'priority': 5}""");
        replication.useOwnSettings(Map.of("refresh_interval", "7s"), Map.of("priority", "5"));
        stopAt(Action.HAND_OVER);
        assertThat(shop.alias("@-live")).isEmpty();
        replication.catchUp();
        var seeded = readSettings();
        assertThat(shop.alias("@-live")).containsExactly("@");

        shop.call(STANDBY, "DELETE", "/@,evenkeel-replication", "");
        replication.useRepository(false);
        replication.catchUp();
        assertThat(seeded).isEqualTo(readSettings());
    }

    private Map<String, JsonNode> readSettings() {
        var settings = IndexSettings.flatten(shop.get(STANDBY, "/@/_settings").findPath("index"));
        settings.keySet().removeAll(List.of("uuid", "creation_date", "history.uuid", "number_of_routing_shards"));
        settings.remove("auto_expand_replicas", TextNode.valueOf("false"));
        return settings;
    }

    @Test
    void externalVersionsAreStillRecognized() {
        shop.call(PRIMARY, "PUT", "/@/_doc/1?version_type=external&version=5000", "{'price': 1}");
        assertThat(replication.catchUp().indices().getFirst().progress().keepsVersions()).isTrue();
        shop.call(PRIMARY, "PUT", "/@/_doc/1?version_type=external&version=7000", "{'price': 2}");
        replication.catchUp();

        assertThat(isRestored()).isTrue();
        assertThat(shop.get(STANDBY, "/@/_doc/1").path("_version").asInt()).isEqualTo(7000);
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aForeignWriteIsRejectedOrKept(Action action) throws Exception {
        stopAt(action);
        int status = Indices.send(shop.url(STANDBY), "PUT", "/" + shop.name + "/_doc/foreign", "{}").statusCode();

        if (STEPS.indexOf(action) > STEPS.indexOf(Action.RESTORE)) {
            assertThat(status).isEqualTo(403);
            assertEndsEqual();
        } else {
            assertStopsAndKeepsTheForeignWrite(FailureCode.TARGET_OCCUPIED);
        }
    }

    @ParameterizedTest
    @CsvSource({"STORE_POSITIONS, TARGET_OCCUPIED", "HAND_OVER, FOREIGN_WRITE"})
    void aWriteAfterAnOperatorHasRemovedTheBlockIsKept(Action action, FailureCode code) throws Exception {
        stopAt(action);
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': null}");
        shop.call(STANDBY, "PUT", "/@/_doc/foreign", "{}");

        assertStopsAndKeepsTheForeignWrite(code);
        replication.resync("@", Outcome.CAUGHT_UP);
        assertEndsEqual();
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).containsKey("foreign");
    }

    private void assertStopsAndKeepsTheForeignWrite(FailureCode code) {
        replication.assertFails(code);
        assertThat(shop.documents(STANDBY, "@")).containsKey("foreign");
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aRestoreOfAUserIsNeverAdopted(Action action) throws Exception {
        String own = takeOwnSnapshot();
        var restored = shop.documents(PRIMARY, "@");
        ledger.change(PRIMARY);
        stopAt(action);
        Indices.send(shop.url(STANDBY), "DELETE", "/" + shop.name, "");
        shop.call(STANDBY, "POST", own + "/_restore?wait_for_completion=true",
                "{'index_settings': {'index.blocks.write': true}}");

        replication.assertFails(FailureCode.TARGET_OCCUPIED);
        assertThat(shop.documents(STANDBY, "@")).isEqualTo(restored);
        assertThat(shop.snapshots(PRIMARY)).containsExactly("nightly");
    }

    @Test
    void aForgedSeedDeletesNoSnapshotAndNoIndexOfAUser() {
        replication.catchUp();
        takeOwnSnapshot();
        shop.call(STANDBY, "PUT", "/@.other", "{'settings': {'index.blocks.write': true}}");
        String seeds = """
                {'running': {'@.other': {'sourceCluster': '%1$s', 'sourceUuid': 'x', 'repository': '%2$s',
                    'attempts': ['%3$s', '%3$s']}},
                 'leftovers': [{'cluster': '%1$s', 'repository': '%2$s/nightly?', 'attempt': '%3$s', 'index': '@'}]}"""
                .formatted(shop.get(PRIMARY, "/_cluster/state/version").path("cluster_uuid").asText(),
                        shop.repository(PRIMARY), UUID.randomUUID());
        shop.call(STANDBY, "PUT", "/evenkeel-replication/_doc/seeds", seeds);

        replication.catchUp();
        assertThat(shop.snapshots(PRIMARY)).containsExactly("nightly");
        assertThat(shop.get(STANDBY, "/@.other/_settings").findPath("write").asBoolean()).isTrue();
    }

    private String takeOwnSnapshot() {
        String path = "/_snapshot/" + shop.repository(PRIMARY) + "/nightly";
        shop.call(PRIMARY, "PUT", path + "?wait_for_completion=true",
                "{'indices': '@', 'include_global_state': false}");
        return path;
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aDeletedSourceLeavesNoSnapshotAndItsSuccessorIsSeeded(Action action) throws Exception {
        stopAt(action);
        shop.call(PRIMARY, "DELETE", "/@", "");
        assertThat(replication.once(Outcome.INCOMPLETE).indices()).isEmpty();
        assertNothingIsLeft();
        assertThat(shop.retired()).hasSize(STEPS.indexOf(action) > STEPS.indexOf(Action.RESTORE) ? 1 : 0);

        fill();
        assertEndsEqual();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aRecreatedSourceIsSeededAgain(Action action) throws Exception {
        stopAt(action);
        shop.call(PRIMARY, "DELETE", "/@", "");
        fill();

        assertEndsEqual();
        assertThat(isRestored()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aClosedSourceLeavesNoSnapshotAndIsCopiedOnceItIsOpen(Action action) throws Exception {
        stopAt(action);
        ledger.change(PRIMARY);
        shop.call(PRIMARY, "POST", "/@/_close", "");
        replication.once(Outcome.WAITING);
        assertNothingIsLeft();

        shop.call(PRIMARY, "POST", "/@/_open?wait_for_active_shards=1", "");
        assertEndsEqual();
    }

    @ParameterizedTest
    @MethodSource("steps")
    void aRestoredSourceNeverOverwritesANewerCopy(Action action) throws Exception {
        String own = takeOwnSnapshot();
        var older = shop.documents(PRIMARY, "@");
        ledger.change(PRIMARY);
        stopAt(action);
        shop.call(PRIMARY, "POST", "/@/_close", "");
        shop.call(PRIMARY, "POST", own + "/_restore?wait_for_completion=true", "");

        if (STEPS.indexOf(action) >= STEPS.indexOf(Action.RESTORE)) {
            replication.assertFails(FailureCode.SOURCE_LOST_WRITES);
            ledger.assertHeldBy(STANDBY);
        } else {
            replication.catchUp();
            assertThat(shop.documents(STANDBY, "@")).isEqualTo(older);
        }
        assertNothingIsLeft();
    }

    @Test
    void aResyncAfterAFailoverUsesTheOtherRepositoryAndKeepsTheOldData() throws Exception {
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.call(PRIMARY, "PUT", "/@/_doc/old", "{}");
        ledger.change(STANDBY);
        replication.rewind(true);
        replication.catchUp();

        ledger.assertHeldBy(PRIMARY);
        assertThat(replication.events).anyMatch(event -> event.endsWith("in repository " + shop.repository(STANDBY)));
        assertThat(isRestored()).isTrue();
        assertThat(shop.snapshots(STANDBY)).isEmpty();
        String kept = shop.get(PRIMARY, "/evenkeel-retired-@*/_settings?expand_wildcards=all").fieldNames().next();
        assertThat(shop.documents(PRIMARY, kept)).containsOnlyKeys("old");
    }
}
