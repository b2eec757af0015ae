package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.LiveReplication;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual settings, mappings, templates and aliases arrive or are reported, and cause no false alarm. */
@Tag("long")
@Tag("replication")
final class ReplicateOddDefinitionsFaultIT extends ShopFixture {

    private ReplicationStatus settle(String pattern) {
        return LiveReplication.settle(shop, pattern);
    }

    private void catchUp(String pattern) {
        var status = settle(pattern);
        assertThat(status.outcome()).as("%s", status).isEqualTo(CAUGHT_UP);
    }

    /** elastic/elasticsearch#55039. */
    @Test
    void aSettingThatTheSourceResetsIsResetInTheCopy() {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'max_ngram_diff': 5, 'mapping.field_name_length.limit': 20}}""");
        catchUp("@*");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'max_ngram_diff': null, 'mapping.field_name_length.limit': null}");

        catchUp("@*");

        assertThat(shop.get(STANDBY, "/@/_settings").toString()).doesNotContain("max_ngram_diff", "field_name_length");
    }

    @ParameterizedTest
    @ValueSource(strings = {"final_pipeline", "max_result_window", "default_pipeline"})
    void aSettingThatIsNullCountsAsItsDefault(String setting) {
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'index." + setting + "': null}}");
        shop.write("@", IntStream.range(0, 5), 1);

        catchUp("@*");

        shop.assertEqual("@");
    }

    @Test
    void aNoteInTheMappingIsNoSemanticField() {
        shop.create("@", 1, "'mappings': {'_meta': {'search': {'type': 'semantic'}}}");

        catchUp("@*");
    }

    @Test
    void aFieldThatTheTargetGuessesFromOldDocumentsIsReportedAndAResyncCorrectsIt() {
        shop.create("@", 1, "'mappings': {'dynamic': false}");
        shop.call(PRIMARY, "PUT", "/@/_doc/1", "{'code': '7'}");
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'dynamic': true}");
        assertThat(settle("@*").indices().getFirst().differences()).singleElement().asString().contains("code");
        shop.call(PRIMARY, "PUT", "/@/_doc/2", "{'code': 8}");

        replication.resync("@", CAUGHT_UP);

        shop.assertEqual("@");
    }

    /** opensearch-project/cross-cluster-replication#544. */
    @Test
    void aCopyDoesNotWaitForTheReplicasThatItsSourceWaitsFor() {
        shop.call(PRIMARY, "PUT", "/@",
                "{'settings': {'number_of_replicas': 0, 'write.wait_for_active_shards': 'all'}}");
        shop.write("@", IntStream.range(0, 5), 1);

        catchUp("@*");

        shop.assertEqual("@");
    }

    /** opensearch-project/cross-cluster-replication#992. */
    @Test
    void aNewAnalyzerStopsTheIndexUntilTheCopyHasItToo() {
        shop.write("@", IntStream.of(1), 1);
        catchUp("@*");
        String analyzer = "{'analysis': {'analyzer': {'own': {'tokenizer': 'standard'}}}}";
        shop.call(PRIMARY, "POST", "/@/_close", "");
        shop.call(PRIMARY, "PUT", "/@/_settings", analyzer);
        shop.call(PRIMARY, "POST", "/@/_open", "");
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'properties': {'name': {'type': 'text', 'analyzer': 'own'}}}");
        shop.call(PRIMARY, "PUT", "/@/_doc/2", "{'name': 'a'}");
        assertThat(settle("@*").outcome()).isNotEqualTo(CAUGHT_UP);
        shop.call(STANDBY, "POST", "/@/_close", "");
        shop.call(STANDBY, "PUT", "/@/_settings", analyzer);
        shop.call(STANDBY, "POST", "/@/_open", "");

        catchUp("@*");

        shop.assertEqual("@");
    }

    @Test
    void aPipelineThatCallsItselfManagedIsCopiedIfTheTargetLacksIt() {
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [], '_meta': {'managed': true}}");
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'default_pipeline': '@'}}");

        catchUp("@*");

        assertThat(shop.get(STANDBY, "/_ingest/pipeline/@")).hasSize(1);
    }

    @Test
    void aPipelineThatAnExcludedIndexOfTheTargetUsesIsNotReplaced() {
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': []}");
        shop.call(PRIMARY, "PUT", "/@-items", "{'settings': {'default_pipeline': '@'}}");
        catchUp("@*,-@-own");
        shop.call(STANDBY, "PUT", "/@-own", "{'settings': {'default_pipeline': '@'}}");
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [], 'field_access_pattern': 'flexible'}");

        settle("@*,-@-own");

        assertThat(shop.get(STANDBY, "/_ingest/pipeline/@").toString()).doesNotContain("flexible");
    }

    @Test
    void aTemplateInsideTheSelectionIsCopiedBeforeItsFirstIndexExists() {
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@-orders-*']}");
        shop.write("@-items", IntStream.of(1), 1);

        catchUp("@*");

        assertThat(shop.get(STANDBY, "/_index_template/@").path("index_templates")).hasSize(1);
    }

    @Test
    void aTemplateThatTheSourceHasDeletedNoLongerHidesTheCurrentOne() {
        shop.call(PRIMARY, "PUT", "/_index_template/@-old", """
                {'index_patterns': ['@*'], 'priority': 9, 'template': {'mappings': {'dynamic': false}}}""");
        shop.write("@", IntStream.of(1), 1);
        catchUp("@*");
        shop.call(PRIMARY, "DELETE", "/_index_template/@-old", "");
        shop.call(PRIMARY, "PUT", "/_index_template/@-new", "{'index_patterns': ['@*'], 'priority': 1}");

        assertThat(settle("@*").warnings()).isEmpty();
        assertThat(shop.get(STANDBY, "/_index_template/@*").findValuesAsText("name"))
                .containsExactly(shop.name + "-new");
    }

    /** opensearch-project/opensearch-catalog#37: two templates for the same indices must not share a priority. */
    @Test
    void aTemplateThatTheTargetRefusesHoldsUpNoOtherTemplate() {
        shop.call(STANDBY, "PUT", "/_index_template/@-own", "{'index_patterns': ['@-a*']}");
        for (String part : new String[]{"a", "b"}) {
            shop.call(PRIMARY, "PUT", "/_index_template/@-" + part, "{'index_patterns': ['@-" + part + "*']}");
            shop.write("@-" + part, IntStream.of(1), 1);
        }

        assertThat(settle("@*").problems()).hasSize(1);

        assertThat(shop.get(STANDBY, "/_index_template/@-b").path("index_templates")).hasSize(1);
    }

    /** OpenCTI-Platform/opencti#9993: the target has a template that catches every index. */
    @Test
    void theStartOfAnotherReplicationLetsNoTemplateLeakIntoACopy() throws IOException {
        shop.call(STANDBY, "PUT", "/_index_template/@", """
                {'index_patterns': ['@-items*'], 'priority': 300,
                 'template': {'mappings': {'properties': {'host': {'type': 'ip'}}}}}""");
        shop.write("@-items", IntStream.of(1), 1);
        shop.write("@-audit", IntStream.of(1), 1);
        var isFirst = new AtomicBoolean(true);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> {
                if (path.startsWith(shop.expand("/@-items?timeout")) && isFirst.getAndSet(false)) {
                    settle("@-audit*");
                }
                return 0;
            };

            settle("@-items*");
        }

        assertThat(shop.get(STANDBY, "/@-items/_mapping").toString()).doesNotContain("host");
    }

    /** elastic/elasticsearch#69860. */
    @Test
    void anAliasLeavesAnIndexThatIsDeletedRightAfterTheSwap() {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        catchUp("@*");
        shop.create("@-2", 1, "");
        swapAlias("@-1", "@-2");
        shop.call(PRIMARY, "DELETE", "/@-1", "");

        catchUp("@*");

        assertThat(shop.alias("@.live")).containsExactly("@-2");
    }

    @Test
    void anAliasThatMovesToAnExcludedIndexIsReported() {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        catchUp("@*,-@-tmp-*");
        shop.create("@-tmp-2", 1, "");
        swapAlias("@-1", "@-tmp-2");

        var status = settle("@*,-@-tmp-*");

        assertThat(status.problems() + " " + status.warnings()).as("the alias stands for %s", shop.alias("@.live"))
                .contains(shop.name + ".live");
    }

    private void swapAlias(String from, String to) {
        shop.call(PRIMARY, "POST", "/_aliases", """
                {'actions': [{'remove': {'index': '%s', 'alias': '@.live'}},
                             {'add': {'index': '%s', 'alias': '@.live'}}]}""".formatted(from, to));
    }

    /** opensearch-project/cross-cluster-replication#1511 is about the write index of an alias too. */
    @Test
    void aWriteIndexThatCannotMoveIsReported() {
        shop.create("@-1", 1, "'aliases': {'@.live': {'is_write_index': true}}");
        shop.create("@-2", 1, "'aliases': {'@.live': {'is_write_index': false}}");
        catchUp("@*");
        shop.call(STANDBY, "PUT", "/@-1/_doc/foreign", "{}");
        settle("@*");
        try (var live = new LiveReplication(shop, "@*")) {
            live.awaitStatus(ReplicationStatus::isSettled);
            shop.call(PRIMARY, "POST", "/_aliases", """
                    {'actions': [{'add': {'index': '@-1', 'alias': '@.live', 'is_write_index': false}},
                                 {'add': {'index': '@-2', 'alias': '@.live', 'is_write_index': true}}]}""");

            live.awaitStatus(status -> !status.problems().isEmpty()
                    || shop.get(STANDBY, "/@-2/_alias").findPath("is_write_index").asBoolean());
        }
    }

    /** opensearch-project/cross-cluster-replication#1434. */
    @Test
    void anIndexWithTheLongestNameIsCopiedAndRetired() {
        String index = "@-" + "x".repeat(254 - shop.name.length());
        shop.write(index, IntStream.of(1), 1);
        shop.write("@", IntStream.of(1), 1);
        catchUp("@*");
        shop.call(PRIMARY, "DELETE", "/" + index, "");

        catchUp("@*");

        assertThat(shop.retired()).hasSize(1);
    }
}
