package io.evenkeel.cli.replication;

import static io.evenkeel.writer.testing.TwoClusters.BOTH;
import static io.evenkeel.writer.testing.TwoClusters.PRIMARY;
import static io.evenkeel.writer.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.login.Login;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.testkit.elasticsearch.NodeLogin;
import io.evenkeel.writer.ClusterAccess;
import io.evenkeel.writer.elasticsearch.ClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code evenkeel replicate} and new indices, rebuilds, aliases and templates. */
@Tag("long")
final class ReplicateIndicesFaultIT extends ShopFixture {

    @Test
    void aNewIndexFollowsWithItsDefinitionsButWithoutThoseOfItsCluster() {
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': []}");
        shop.call(PRIMARY, "PUT", "/_component_template/@",
                "{'template': {'mappings': {'_source': {'excludes': []}, 'properties': {'price': {'type': 'short'}}}}}");
        shop.call(PRIMARY, "PUT", "/_index_template/@", """
                {'index_patterns': ['@-*'], 'composed_of': ['@'], 'template': {'aliases': {'@.all': {}},
                 'settings': {'number_of_shards': 2, 'default_pipeline': '@', 'routing.allocation.exclude._name': 'x',
                              'analysis': {'analyzer': {'own': {'tokenizer': 'standard'}}}}}}""");
        shop.start();
        shop.awaitLog("The source has no index that matches @*");

        shop.write("@-1", IntStream.range(0, 10), 1);
        shop.awaitLog("index_template.@: copied");
        shop.write("@-2", IntStream.range(10, 20), 1);
        shop.call(PRIMARY, "PUT", "/@-1/_alias/@.cheap", "{'filter': {'term': {'price': 1}}, 'routing': '1'}");
        shop.call(PRIMARY, "PUT", "/@-1/_settings", "{'max_result_window': 20000, 'blocks.write': true}");
        setRuntimeField("{'type': 'long'}");
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [], 'description': 'new'}");

        shop.awaitEqual("@.all");
        await().atMost(Shop.LIMIT).untilAsserted(() -> shop.run(0, "compare"));
        assertThat(shop.get(STANDBY, "/@-1/_settings").toString()).doesNotContain("blocks", "exclude");
        shop.call(PRIMARY, "PUT", "/@-1/_settings", "{'max_result_window': null}");
        setRuntimeField("null");
        shop.call(PRIMARY, "DELETE", "/@-1/_alias/@.cheap", "");
        shop.call(PRIMARY, "PUT", "/_component_template/@", "{'template': {'mappings': {'dynamic': false}}}");
        await().atMost(Shop.LIMIT).untilAsserted(() -> shop.run(0, "compare"));
    }

    private void setRuntimeField(String definition) {
        if (!clusters.engine(PRIMARY).isOpenSearch()) {
            shop.call(PRIMARY, "PUT", "/@-1/_mapping", "{'runtime': {'size': " + definition + "}}");
        }
    }

    @Test
    void aTemplateOrAPipelineOfTheTargetIsNeverOverwritten() {
        BOTH.forEach(cluster -> shop.call(cluster, "PUT", "/_template/@",
                "{'index_patterns': ['@*'], 'order': " + BOTH.indexOf(cluster) + "}"));
        shop.write("@", IntStream.of(1), 1);
        assertThat(shop.once(1)).contains("templates.@ is not copied: the target has its own");
        assertThat(shop.get(STANDBY, "/_template/@").findPath("order").asInt()).isOne();

        shop.call(STANDBY, "DELETE", "/_template/@", "");
        assertThat(shop.once(0)).contains("templates.@: copied");

        shop.call(STANDBY, "PUT", "/_template/@", "{'index_patterns': ['@*'], 'order': 7}");
        shop.once(1);
        assertThat(shop.get(STANDBY, "/_template/@").findPath("order").asInt()).isEqualTo(7);
    }

    @Test
    void anAliasStaysOnTheOldCopyUntilTheNewOneHasCaughtUp() throws IOException {
        shop.create("@-1", 1, "'aliases': {'@': {}}");
        shop.write("@", IntStream.range(0, 100), 1);
        shop.once(0, "--index", "@");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("-2/_bulk") ? 429 : 0;
            shop.start("--index", "@");
            shop.write("@-2", IntStream.range(0, 100), 2);
            shop.call(PRIMARY, "POST", "/_aliases",
                    "{'actions': [{'remove_index': {'index': '@-1'}}, {'add': {'index': '@-2', 'alias': '@'}}]}");

            shop.awaitLog("@-2 is waiting");
            assertThat(shop.alias("@")).containsExactly("@-1");
            proxy.fault = FaultyProxy.NONE;

            await().atMost(Shop.LIMIT).until(() -> {
                assertThat(shop.get(STANDBY, "/@/_count").path("count").asInt()).isEqualTo(100);
                return shop.log().contains("@-1: the target keeps the old copy");
            });
        }
        assertThat(shop.alias("@")).containsExactly("@-2");
        shop.assertEqual("@");
    }

    @Test
    void anIndexThatBecomesAnAliasFollows() {
        shop.fillAndReplicate(10);
        shop.write("@-2", IntStream.range(0, 10), 2);
        shop.call(PRIMARY, "POST", "/_aliases",
                "{'actions': [{'remove_index': {'index': '@'}}, {'add': {'index': '@-2', 'alias': '@'}}]}");

        shop.once(0);

        assertThat(shop.alias("@")).containsExactly("@-2");
        assertThat(shop.retired()).hasSize(1);
        assertThat(shop.get(STANDBY, "/_cluster/health/" + shop.retired().getFirst() + "?wait_for_status=green")
                .path("status")
                .asText()).as("the old copy needs no second node").isEqualTo("green");
    }

    @Test
    void anAliasOfAnotherIndexInTheTargetIsLeftAlone() {
        shop.call(STANDBY, "PUT", "/@-own", "{'aliases': {'@': {}}}");
        shop.create("@-1", 1, "'aliases': {'@': {}}");

        assertThat(shop.once(1)).contains("alias @ is not copied", "@-own");

        assertThat(shop.alias("@")).containsExactly("@-own");
    }

    @Test
    void aDeletedIndexIsKeptAndDoesNotExpire() {
        shop.fillAndReplicate(100);
        shop.call(PRIMARY, "DELETE", "/@", "");

        assertThat(shop.once(1)).contains("keeps the old copy", "no index that matches");

        assertThat(shop.get(STANDBY, "/*@*")).isEmpty();
        expireAfter(Duration.ofDays(30));
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).hasSize(100);
    }

    @Test
    void theCopyFromBeforeARebuildExpiresOnlyBesideACompleteSuccessor() {
        shop.fillAndReplicate(100);
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.write("@", IntStream.range(0, 3), 2);
        shop.once(0);
        shop.assertEqual("@");
        expireAfter(Duration.ofHours(25));
        assertThat(shop.retired()).hasSize(1);

        shop.write("@", IntStream.range(0, 90), 2);
        expireAfter(Duration.ofHours(25));

        assertThat(shop.retired()).isEmpty();
    }

    private void expireAfter(Duration time) {
        var settings = new Replicator.Settings(new Selection(List.of(shop.name), Set.of()), List.of(), 1, true);
        try (var source = connect(PRIMARY);
                var target = connect(STANDBY);
                var replicator = new Replicator(new Cluster(source), new Cluster(target), settings,
                        InstantSource.offset(InstantSource.system(), time), _ -> {})) {
            assertThatNoException().isThrownBy(replicator::start);
            await().atMost(Shop.LIMIT).until(() -> replicator.status().isSettled());
        }
    }

    private ClusterClient connect(ClusterId cluster) {
        return new ClusterClient(
                new ClusterAccess(List.of(shop.url(cluster)), Login.of(NodeLogin.HEADER), NodeLogin::tls));
    }

    @Test
    void aNewAnalyzerStopsItsIndexUntilAPersonHasChangedTheCopy() {
        shop.fillAndReplicate(10);
        Consumer<ClusterId> addAnalyzer = cluster -> {
            shop.call(cluster, "POST", "/@/_close", "");
            shop.call(cluster, "PUT", "/@/_settings", "{'analysis': {'analyzer': {'own': {'tokenizer': 'standard'}}}}");
            shop.call(cluster, "POST", "/@/_open", "");
        };
        addAnalyzer.accept(PRIMARY);
        shop.write("@", IntStream.of(10), 1);
        shop.write("@-other", IntStream.of(1), 1);

        assertThat(shop.once(1)).contains("@ is stopped", "in place", "--refill @");

        shop.assertEqual("@-other");
        assertThat(shop.documents(STANDBY, "@")).hasSize(10);
        addAnalyzer.accept(STANDBY);
        shop.once(0);
        shop.assertEqual("@");
    }

    @Test
    void aClosedIndexIsNotTakenForADeletedOne() {
        shop.fillAndReplicate(10);
        shop.call(PRIMARY, "POST", "/@/_close", "");

        assertThat(shop.once(4)).contains("it is closed in the source");

        assertThat(shop.documents(STANDBY, "@")).hasSize(10);
    }

    @Test
    void aSplitIndexKeepsItsRouting() {
        shop.call(PRIMARY, "PUT", "/@-1",
                "{'settings': {'number_of_shards': 2, 'number_of_routing_shards': 12, 'number_of_replicas': 0}}");
        shop.write("@-1", IntStream.range(0, 500), 1);
        shop.call(PRIMARY, "PUT", "/@-1/_block/write", "");
        shop.call(PRIMARY, "POST", "/@-1/_split/@-2",
                "{'settings': {'index.number_of_shards': 6, 'index.blocks.write': null}}");
        shop.once(0);
        shop.delete("@-2", IntStream.of(1, 2, 3));

        shop.once(0);

        shop.assertEqual("@-2");
    }

    @Test
    void whatCannotBeCopiedExactlyIsRefusedByNameBeforeTheFirstWrite() throws IOException {
        shop.create("@-filtered", 1, "'mappings': {'_source': {'excludes': ['text']}}");
        shop.create("@-none", 1, "'mappings': {'_source': {'enabled': false}}");
        shop.call(PRIMARY, "PUT", "/@-final", "{'settings': {'final_pipeline': 'p'}}");
        shop.create("@-queued", 1, "");
        shop.create("evenkeel-canary", 1, "");
        shop.create("@-plain", 1, "");
        var config = Files.writeString(clusters.processes().folder().resolve("queued.yaml"), shop
                .expand("""
                        kafka: {bootstrapServers: '127.0.0.1:1'}
                        schemaRegistry: {url: 'http://127.0.0.1:1'}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: a, seeds: ['http://127.0.0.1:2']}, {id: b, seeds: ['http://127.0.0.1:3']}]
                        services: [{name: search, primary: a, standby: b, dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                                    indices: [{name: @-queued, filledBy: queue}]}]
                        """));

        assertThat(shop.once(1, "--index", "@*,evenkeel-canary", "--config", config.toString())).contains(
                "@-filtered is refused: its _source is filtered", "@-none is refused",
                "@-final is refused: it has a final pipeline", "@-queued is refused: the queue fills it",
                "evenkeel-canary is refused");

        assertThat(shop.get(STANDBY, "/@*,evenkeel-canary*").fieldNames()).toIterable()
                .containsExactly(shop.name + "-plain");
    }

    @Test
    void aDataStreamIsRefused() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch());
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@*'], 'data_stream': {}}");
        shop.call(PRIMARY, "PUT", "/_data_stream/@", "");

        assertThat(shop.once(1)).contains("@ is refused: it is a data stream");
    }
}
