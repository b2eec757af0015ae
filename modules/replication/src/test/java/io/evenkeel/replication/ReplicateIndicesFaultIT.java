package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replication and new indices, rebuilds, aliases and templates. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateIndicesFaultIT extends ShopFixture {

    @Test
    @Tag("long")
    @Tag("replication")
    void aNewIndexFollowsWithItsDefinitionsButWithoutThoseOfItsCluster() {
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': []}");
        shop.call(PRIMARY, "PUT", "/_component_template/@",
                "{'template': {'mappings': {'_source': {'excludes': []}, 'properties': {'price': {'type': 'short'}}}}}");
        shop.call(PRIMARY, "PUT", "/_index_template/@", """
                {'index_patterns': ['@-*'], 'composed_of': ['@'], 'template': {'aliases': {'@.all': {}},
                 'settings': {'number_of_shards': 2, 'default_pipeline': '@', 'routing.allocation.exclude._name': 'x',
                              'analysis': {'analyzer': {'own': {'tokenizer': 'standard'}}}}}}""");
        replication.start();
        replication.awaitStatus(status -> status.indices().isEmpty());

        shop.write("@-1", IntStream.range(0, 10), 1);
        await().atMost(Shop.LIMIT)
                .until(() -> !shop.get(STANDBY, "/_index_template/@").path("index_templates").isEmpty());
        shop.write("@-2", IntStream.range(10, 20), 1);
        shop.call(PRIMARY, "PUT", "/@-1/_alias/@.cheap", "{'filter': {'term': {'price': 1}}, 'routing': '1'}");
        shop.call(PRIMARY, "PUT", "/@-1/_settings", "{'max_result_window': 20000, 'blocks.write': true}");
        setRuntimeField("{'type': 'long'}");
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [], 'description': 'new'}");

        shop.awaitEqual("@.all");
        await().atMost(Shop.LIMIT).untilAsserted(replication::assertComparesEqual);
        assertThat(shop.get(STANDBY, "/@-1/_settings").toString()).doesNotContain("blocks", "exclude");
        shop.call(PRIMARY, "PUT", "/@-1/_settings", "{'max_result_window': null}");
        setRuntimeField("null");
        shop.call(PRIMARY, "DELETE", "/@-1/_alias/@.cheap", "");
        shop.call(PRIMARY, "PUT", "/_component_template/@", "{'template': {'mappings': {'dynamic': false}}}");
        await().atMost(Shop.LIMIT).untilAsserted(replication::assertComparesEqual);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aCopyThatCannotBeSearchedHasNotCaughtUp() {
        replication.createAndCatchUp(1);
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.read': true}");

        replication.assertFails(FailureCode.BLOCKED);

        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.read': null}");
        replication.catchUp();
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
        assertThat(replication.once(INCOMPLETE).problems()).singleElement()
                .asString()
                .contains("templates." + shop.name);
        assertThat(shop.get(STANDBY, "/_template/@").findPath("order").asInt()).isOne();

        shop.call(STANDBY, "DELETE", "/_template/@", "");
        replication.catchUp();
        assertThat(shop.get(STANDBY, "/_template/@").findPath("order").asInt(-1)).isZero();

        shop.call(STANDBY, "PUT", "/_template/@", "{'index_patterns': ['@*'], 'order': 7}");
        replication.once(INCOMPLETE);
        assertThat(shop.get(STANDBY, "/_template/@").findPath("order").asInt()).isEqualTo(7);
    }

    @Test
    void anAliasStaysOnTheOldCopyUntilTheNewOneHasCaughtUp() throws IOException {
        shop.create("@-1", 1, "'aliases': {'@': {}}");
        shop.write("@", IntStream.range(0, 100), 1);
        replication.of("@").catchUp();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("-2/_bulk") ? 429 : 0;
            replication.of("@").start();
            shop.write("@-2", IntStream.range(0, 100), 2);
            shop.call(PRIMARY, "POST", "/_aliases",
                    "{'actions': [{'remove_index': {'index': '@-1'}}, {'add': {'index': '@-2', 'alias': '@'}}]}");

            replication.awaitIndex(index -> index.index().equals("@-2") && index.state() == IndexStatus.State.WAITING);
            assertThat(shop.alias("@")).containsExactly("@-1");
            proxy.fault = FaultyProxy.NONE;

            await().atMost(Shop.LIMIT).until(() -> {
                assertThat(shop.get(STANDBY, "/@/_count").path("count").asInt()).isEqualTo(100);
                return !shop.retired().isEmpty() && shop.get(STANDBY, "/@-1*").isEmpty();
            });
        }
        assertThat(shop.alias("@")).containsExactly("@-2");
        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void anIndexThatBecomesAnAliasFollows() {
        replication.createAndCatchUp(10);
        shop.write("@-2", IntStream.range(0, 10), 2);
        shop.call(PRIMARY, "POST", "/_aliases",
                "{'actions': [{'remove_index': {'index': '@'}}, {'add': {'index': '@-2', 'alias': '@'}}]}");

        replication.catchUp();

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

        assertThat(replication.once(INCOMPLETE).problems()).singleElement().asString().contains(shop.name + "-own");

        assertThat(shop.alias("@")).containsExactly("@-own");
    }

    @Test
    void aDeletedIndexIsKeptAndDoesNotExpire() {
        replication.createAndCatchUp(100);
        shop.call(PRIMARY, "DELETE", "/@", "");

        var status = replication.once(INCOMPLETE);
        assertThat(status.indices()).isEmpty();
        assertThat(status.retired()).hasSize(1);

        assertThat(shop.get(STANDBY, "/*@*")).isEmpty();
        replication.onceAfter(Duration.ofDays(30));
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).hasSize(100);
    }

    @Test
    void theCopyFromBeforeARebuildExpiresOnlyBesideACompleteSuccessor() {
        replication.createAndCatchUp(100);
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.write("@", IntStream.range(0, 3), 2);
        replication.catchUp();
        shop.assertEqual("@");
        replication.onceAfter(Duration.ofHours(25));
        assertThat(shop.retired()).hasSize(1);

        shop.write("@", IntStream.range(0, 90), 2);
        replication.onceAfter(Duration.ofHours(25));

        assertThat(shop.retired()).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void withoutTheOptionToCloseANewAnalyzerStopsItsIndexUntilAnOperatorHasChangedTheCopy() {
        replication.createAndCatchUp(10);
        String analyzer = "{'analysis': {'analyzer': {'own': {'tokenizer': 'standard'}}}}";
        shop.changeStatic(PRIMARY, "@", analyzer);
        shop.write("@", IntStream.of(10), 1);
        shop.write("@-other", IntStream.of(1), 1);

        replication.assertFails(FailureCode.DEFINITION_CONFLICT);

        shop.assertEqual("@-other");
        assertThat(shop.documents(STANDBY, "@")).hasSize(10);
        shop.changeStatic(STANDBY, "@", analyzer);
        replication.catchUp();
        shop.assertEqual("@");

        // Case 244.
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.own.tokenizer': null}");
        assertThat(replication.once(ReplicationStatus.Outcome.INCOMPLETE).indices()).flatMap(IndexStatus::differences)
                .singleElement()
                .asString()
                .contains("--allow-close")
                .doesNotContain("--resync");
    }

    @Test
    void aClosedIndexIsNotTakenForADeletedOne() {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "POST", "/@/_close", "");

        replication.assertFails(FailureCode.INDEX_CLOSED);
        assertThat(replication.compareDefinitions().differences()).map(DefinitionDifference::primary)
                .containsExactly("closed");

        assertThat(shop.documents(STANDBY, "@")).hasSize(10);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aSplitIndexKeepsItsRouting() {
        shop.call(PRIMARY, "PUT", "/@-1",
                "{'settings': {'number_of_shards': 2, 'number_of_routing_shards': 12, 'number_of_replicas': 0}}");
        shop.write("@-1", IntStream.range(0, 500), 1);
        shop.call(PRIMARY, "PUT", "/@-1/_block/write", "");
        shop.call(PRIMARY, "POST", "/@-1/_split/@-2",
                "{'settings': {'index.number_of_shards': 6, 'index.blocks.write': null}}");
        replication.catchUp();
        shop.delete("@-2", IntStream.of(1, 2, 3));

        replication.catchUp();

        shop.assertEqual("@-2");
    }

    @Test
    void whatCannotBeCopiedExactlyIsRefusedByNameBeforeTheFirstWrite() {
        shop.create("@-filtered", 1, "'mappings': {'_source': {'excludes': ['text']}}");
        shop.create("@-none", 1, "'mappings': {'_source': {'enabled': false}}");
        shop.call(PRIMARY, "PUT", "/@-final", "{'settings': {'final_pipeline': 'p'}}");
        shop.create("evenkeel-canary", 1, "");
        shop.create("@-plain", 1, "");

        assertThat(replication.of("@*", "evenkeel-canary").once(INCOMPLETE).indices())
                .filteredOn(index -> index.state() == IndexStatus.State.REFUSED)
                .map(index -> index.index().replace(shop.name, "@"))
                .containsExactlyInAnyOrder("@-filtered", "@-none", "@-final", "evenkeel-canary");

        assertThat(shop.get(STANDBY, "/@*,evenkeel-canary*").fieldNames()).toIterable()
                .containsExactly(shop.name + "-plain");
    }

}
