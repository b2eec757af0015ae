package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy has the definition of its source, or it is not reported as caught up. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateDefinitionsFaultIT extends ShopFixture {

    private static final String NEW_ANALYZER = """
            {'index_patterns': ['@*'],
             'template': {'settings': {'analysis': {'analyzer': {'default': {'tokenizer': 'standard'}}}}}}""";

    @Test
    @Tag("long")
    @Tag("replication")
    void aSearchPipelineHidesNoDocumentAndIsCopiedAndCompared() {
        assumeTrue(TwoClusters.hasAllModules());
        String pipeline = "{'request_processors': [{'filter_query': {'query': {'term': {'price': %d}}}}]}";
        shop.call(PRIMARY, "PUT", "/_search/pipeline/@", pipeline.formatted(1));
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'search.default_pipeline': '@'}}");
        shop.write("@", IntStream.range(0, 50), 1);
        shop.write("@", IntStream.range(50, 101), 2);
        replication.catchUp();
        shop.delete("@", IntStream.of(100));
        replication.catchUp();

        assertThat(shop.get(STANDBY, "/@/_search?search_pipeline=_none").at("/hits/total/value").asInt())
                .isEqualTo(100);
        assertThat(shop.documents(STANDBY, "@")).hasSize(50);
        replication.assertComparesEqual();

        shop.call(STANDBY, "PUT", "/_search/pipeline/@", pipeline.formatted(2));
        assertThat(replication.once(INCOMPLETE).indices().getFirst().state()).isEqualTo(IndexStatus.State.INCOMPLETE);
        assertThat(replication.compareDefinitions().differences()).map(DefinitionDifference::path)
                .allMatch(path -> path.startsWith("search_pipelines." + shop.name))
                .isNotEmpty();
        shop.call(STANDBY, "PUT", "/_search/pipeline/@", pipeline.formatted(1));
        shop.call(STANDBY, "DELETE", "/@/_doc/99?refresh=true", "");
        assertThat(replication.compareDocuments().getFirst().differing()).isOne();
    }

    @Test
    void aTemplateOfTheTargetDoesNotLeakIntoACopy() {
        shop.write("@", IntStream.of(1), 1);
        BOTH.forEach(cluster -> shop.call(cluster, "PUT", "/_index_template/@", NEW_ANALYZER));

        replication.catchUp();

        assertThat(shop.get(STANDBY, "/@/_settings").toString()).doesNotContain("analyzer");
        assertThat(temporaryTemplates()).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void noTemporaryTemplateOutlivesARestartEvenIfItsIndexIsGone() throws IOException {
        shop.write("@", IntStream.of(1), 1);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var process = replication.start();
            proxy.fault = (path, _) -> {
                if (path.startsWith("/" + shop.name + "?")) {
                    process.kill9();
                    return FaultyProxy.DROP;
                }
                return 0;
            };
            assertThat(process.await(Shop.LIMIT)).isTrue();
        }
        assertThat(temporaryTemplates()).hasSize(1);
        shop.target = shop.url(STANDBY);
        shop.call(PRIMARY, "DELETE", "/@", "");

        replication.once(INCOMPLETE);

        assertThat(temporaryTemplates()).isEmpty();
    }

    private JsonNode temporaryTemplates() {
        return shop.get(STANDBY, "/_index_template/evenkeel-*").path("index_templates");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aCopyWithAFieldOfItsOwnIsIncompleteUntilItIsResynced() {
        replication.createAndCatchUp(10);
        shop.call(STANDBY, "PUT", "/@/_mapping", "{'properties': {'own': {'type': 'long'}}}");
        shop.change(PRIMARY, "1=2");

        var index = replication.once(INCOMPLETE).indices().getFirst();

        assertThat(index.state()).isEqualTo(IndexStatus.State.INCOMPLETE);
        assertThat(index.toString()).contains("properties.own");
        shop.assertEqual("@");
        replication.resync("@", CAUGHT_UP);
        replication.assertComparesEqual();
    }

    /** The engines reject settings that they do not know, so the proxy plays a plugin. */
    @Test
    @Tag("long")
    @Tag("replication")
    void anUnknownSettingIsReported() throws IOException {
        replication.createAndCatchUp(10);
        try (var proxy = new FaultyProxy(shop.source)) {
            String known = shop.expand("'provided_name'");
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replace(known, shop.expand("'plugin':{'ranking':'new'},") + known);

            var index = replication.once(INCOMPLETE).indices().getFirst();

            assertThat(index.state()).isEqualTo(IndexStatus.State.INCOMPLETE);
            assertThat(index.toString()).contains("plugin.ranking");
            assertThat(replication.compareDefinitions().differences()).map(DefinitionDifference::path)
                    .containsExactly(shop.name + ": settings.plugin.ranking");
        }
    }

    @Test
    void anIndexWhoseDocumentsTheTargetRejectsIsIncomplete() {
        shop.create("@", 1, "'mappings': {'dynamic': false}");
        shop.write("@", IntStream.range(0, 50), 1);
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'dynamic': 'strict'}");

        var index = replication.once(INCOMPLETE).indices().getFirst();

        assertThat(index.state()).isEqualTo(IndexStatus.State.INCOMPLETE);
        assertThat(index.progress().rejected()).isEqualTo(50);
        assertThat(index.progress().examples().getFirst()).contains("strict");
    }

    /** A new version of an engine fails here until its new settings are added to the table. */
    @Test
    void theTableOfSettingsKnowsEverySettingOfTheEngine() {
        shop.create("@", 1, "");
        var index = shop.get(PRIMARY, "/@/_settings?include_defaults=true").path(shop.name);

        assertThat(Stream.of("/settings/index", "/defaults/index")
                .flatMap(part -> IndexSettings.flatten(index.at(part)).keySet().stream())).hasSizeGreaterThan(100)
                .noneMatch(setting -> IndexSettings.kindOf(setting) == IndexSettings.Kind.UNKNOWN);
    }
}
