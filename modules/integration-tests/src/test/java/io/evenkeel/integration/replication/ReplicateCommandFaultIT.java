package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.integration.replication.ShopCommands.readMetric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.events.json.Json;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The options, texts and exit codes of {@code evenkeel replicate}. The module {@code replication} tests the copying.
 */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateCommandFaultIT extends ShopFixture {

    private final ShopCommands commands = new ShopCommands(shop, clusters);

    @Test
    void aDryRunChangesNothingAndARunPrintsWhatItHasCopied() throws IOException {
        shop.call(PRIMARY, "PUT", "/_template/@", "{'index_patterns': ['@*']}");
        shop.write("@", IntStream.range(0, 1_200), 1);

        assertThat(commands.replicate(0, "--dry-run")).contains("create and sync", "Nothing was changed");
        assertThat(shop.get(STANDBY, "/@*")).isEmpty();
        assertThat(commands.replicate(0, "--once", "--resync", "mistyped")).contains("@: created in the target",
                "templates.@: copied", "caught up", "1,200", "Nothing to resync");
        assertThat(shop.get(STANDBY, "/@/_count").path("count").asInt()).isEqualTo(1_200);
    }

    @Test
    void aStoppedIndexIsPrintedWithItsCauseAndItsRemedy() throws IOException {
        replication.createAndCatchUp(10);
        shop.change(STANDBY, "own=7");

        assertThat(commands.replicate(1, "--once")).contains("@ is stopped: another program has written document own",
                "--resync @");
        for (String mode : List.of("--once", "--dry-run")) {
            var index = Json.tree(commands.replicate(1, mode, "--output", "json")).at("/indices/0");
            assertThat(index.at("/failure/code").asText()).isEqualTo("FOREIGN_WRITE");
        }
        assertThat(Json.tree(commands.replicate(1, "--once", "--output", "json")).path("outcome").asText())
                .isEqualTo("INCOMPLETE");
        assertThat(commands.replicate(0, "--once", "--resync", "@")).contains("keeps the old copy");
        shop.assertEqual("@");
    }

    @Test
    void aRejectedDocumentAndAConflictingTemplateAreNamed() throws IOException {
        shop.call(PRIMARY, "PUT", "/_template/@", "{'index_patterns': ['@*'], 'order': 1}");
        shop.call(STANDBY, "PUT", "/_template/@", "{'index_patterns': ['@*'], 'order': 2}");
        shop.change(PRIMARY, "3=1");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_bulk") ? 413 : 0;

            assertThat(commands.replicate(1, "--once"))
                    .contains("@ is incomplete: document 3 is rejected",
                            "templates.@ is not copied: the target has its own")
                    .doesNotContain("caught up");
        }
    }

    @Test
    void noMatchExitsWith1AndAClosedIndexWith4() throws IOException {
        assertThat(commands.replicate(1, "--once")).contains("The source has no index that matches @*");

        shop.create("@", 1, "");
        shop.call(PRIMARY, "POST", "/@/_close", "");
        assertThat(commands.replicate(4, "--once")).contains("@ is waiting: it is closed in the source");
    }

    @Test
    void theSameClusterTwiceExitsWith2() throws IOException {
        assumeTrue(shop.apiKey(PRIMARY).isEmpty(), "the source would reject the API key of the target");
        shop.target = shop.source;

        assertThat(commands.replicate(2, "--once")).contains("the same cluster");
        assertThat(commands.replicate(2)).contains("the same cluster");
    }

    @Test
    void aQueuedIndexAndOneThatCannotBeCopiedAreRefusedWithTheReason() throws IOException {
        shop.create("@-queued", 1, "");
        shop.create("@-filtered", 1, "'mappings': {'_source': {'excludes': ['text']}}");
        var config = Files.writeString(clusters.processes().directory().resolve("queued.yaml"), shop.expand("""
                kafka: {bootstrapServers: '127.0.0.1:1'}
                schemaRegistry: {url: 'http://127.0.0.1:1'}
                vantages: [{name: a, zone: a}]
                clusters: [{id: a, seeds: ['http://127.0.0.1:2']}, {id: b, seeds: ['http://127.0.0.1:3']}]
                services: [{name: search, primary: a, standby: b, indices: [{name: @-queued, syncedBy: queue}],
                            dns: {strategy: health-check, healthCheckId: none, checkRecords: false}}]
                """));

        assertThat(commands.replicate(1, "--once", "--config", config.toString())).contains(
                "@-queued is refused: it is written through the queue",
                "@-filtered is refused: its _source is filtered");
        assertThat(shop.get(STANDBY, "/@*")).isEmpty();
    }

    @Test
    void aProcessPrintsItsProgressAndHowToContinueAfterASignal() throws IOException {
        replication.createAndCatchUp(10);
        var process = commands.startReplicate();
        shop.awaitLog("10 documents in 1 index");

        process.stop(Shop.LIMIT);

        assertThat(shop.log()).contains("The same command continues from here");
    }

    @Test
    void aProcessWaitsForAClusterThatIsDownAtItsStartAndServesMetrics() throws Exception {
        shop.write("@", IntStream.range(0, 10), 1);
        int port = FreePorts.find();
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.fault = (_, _) -> 401;
            assertThat(commands.replicate(4)).contains("Could not replicate").doesNotContain("Waiting");
            proxy.fault = (_, _) -> FaultyProxy.DROP;
            assertThat(commands.replicate(4, "--once")).doesNotContain("Waiting");

            var stopped = commands.startReplicate();
            shop.awaitLog("Waiting: ");
            stopped.stop(Shop.LIMIT);
            assertThat(shop.log()).contains("The same command continues from here");

            commands.startReplicate("--metrics-listen", "127.0.0.1:" + port);
            await().atMost(Shop.LIMIT).ignoreExceptions().until(() -> readMetric(port, "errors_total") >= 3);
            assertThat(shop.log().lines().filter(line -> line.contains("Waiting: "))).as("one per process").hasSize(2);
            assertThat(readMetric(port, "write_lag_seconds")).isEqualTo(Double.POSITIVE_INFINITY);

            proxy.fault = FaultyProxy.NONE;
            await().atMost(Shop.LIMIT)
                    .until(() -> Double.isFinite(readMetric(port, "write_lag_seconds"))
                            && Double.isFinite(readMetric(port, "delete_lag_seconds")));
            assertThat(readMetric(port, "documents_total")).isEqualTo(10);
            assertThat(readMetric(port, "bytes_total")).isGreaterThan(100);
            assertThat(readMetric(port, "rejected_documents")).isZero();
        }
    }

    @Test
    void aDryRunPredictsAnAdoptionAndAMistypedNameIsAProblem() throws IOException {
        replication.createAndCatchUp(1);
        shop.putPipeline(PRIMARY, "@", "new");
        shop.putPipeline(STANDBY, "@", "own");

        assertThat(commands.replicate(0, "--dry-run", "--adopt", "pipelines.@")).contains("It would adopt pipelines.@");
        assertThat(shop.readPipeline(STANDBY, "@")).isEqualTo("own");
        assertThat(commands.replicate(1, "--once", "--adopt", "pipelines.@,scripts.mistyped"))
                .contains("pipelines.@: adopted", "nothing to adopt for scripts.mistyped");
        assertThat(shop.readPipeline(STANDBY, "@")).isEqualTo("new");
    }

    @Test
    void aStaticSettingNeedsAnOptionAndTheTargetMayHaveItsOwnSettings() throws IOException {
        replication.createAndCatchUp(10);
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.own.tokenizer': 'standard'}");
        assertThat(commands.replicate(1, "--once")).contains("closes a copy only with --allow-close")
                .doesNotContain("--resync");
        assertThat(commands.replicate(0, "--dry-run"))
                .contains("continue, and change index.analysis.analyzer.own.tokenizer");

        assertThat(commands.replicate(0, "--once", "--allow-close", "--keep-deleted", "7d", "--standby-setting",
                "@*:refresh_interval=30s")).contains("@: closed, changed");

        assertThat(shop.get(STANDBY, "/@/_settings").findPath("refresh_interval").asText()).isEqualTo("30s");
        assertThat(commands.replicate(2, "--standby-setting", "number_of_shards=1"))
                .contains("cannot be set per cluster");
        assertThat(commands.replicate(2, "--standby-setting", "analysis.filter.a.synonyms_path=b"))
                .contains("in only one cluster");
        assertThat(commands.replicate(0, "--once", "--standby-setting", "mistyped-*:priority=1"))
                .contains("apply to no selected index");
        assertThat(commands.replicate(2, "--keep-deleted", "7m")).contains("--keep-deleted must be 1h to");
    }
}
