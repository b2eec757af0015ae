package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.replication.testing.ShopReplication;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication changes nothing outside its selection, whatever the source or its own stored state contains. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateScopeFaultIT extends ShopFixture {

    /** The index {@code @-audit} is outside this selection. */
    private final ShopReplication items = replication.of("@-items*");

    @ParameterizedTest
    @ValueSource(strings = {"'@*'", "'@-items*', '@-audit*'"})
    void aTemplateThatAlsoMatchesOtherIndicesIsReportedUnlessTheTargetHasIt(String patterns) {
        String template = "{'index_patterns': [" + patterns + "], 'priority': 7}";
        shop.call(PRIMARY, "PUT", "/_index_template/@", template);
        shop.write("@-items", IntStream.of(1), 1);

        assertThat(items.once(INCOMPLETE).problems()).singleElement()
                .asString()
                .contains("index_template." + shop.name);

        assertThat(shop.get(STANDBY, "/_index_template/@").path("index_templates")).isEmpty();
        shop.assertEqual("@-items");
        shop.call(STANDBY, "PUT", "/_index_template/@", template);
        items.catchUp();
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aComponentThatOtherTemplatesOfTheTargetUseIsNotReplaced() {
        shop.call(PRIMARY, "PUT", "/_component_template/@", "{'template': {}}");
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@-items*'], 'composed_of': ['@']}");
        shop.write("@-items", IntStream.of(1), 1);
        items.catchUp();
        shop.call(STANDBY, "PUT", "/_index_template/@-audit", "{'index_patterns': ['@-audit'], 'composed_of': ['@']}");
        shop.call(PRIMARY, "PUT", "/_component_template/@", "{'template': {'mappings': {'dynamic': false}}}");

        assertThat(items.once(INCOMPLETE).problems()).singleElement().asString().contains(shop.name + "-audit");

        assertThat(shop.get(STANDBY, "/_component_template/@").toString()).doesNotContain("dynamic");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aPipelineThatOtherIndicesOfTheTargetUseIsNotReplaced() {
        assumeTrue(TwoClusters.hasAllModules());
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': []}");
        shop.call(PRIMARY, "PUT", "/@-items", "{'settings': {'default_pipeline': '@'}}");
        items.catchUp();
        shop.call(STANDBY, "PUT", "/_ingest/pipeline/@-outer", "{'processors': [{'pipeline': {'name': '@'}}]}");
        shop.call(STANDBY, "PUT", "/@-audit", "{'settings': {'default_pipeline': '@-outer'}}");
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [{'drop': {}}]}");

        assertThat(items.once(INCOMPLETE).problems()).singleElement().asString().contains(shop.name + "-audit");

        assertThat(shop.get(STANDBY, "/_ingest/pipeline/@").toString()).doesNotContain("drop");
    }

    @Test
    void noReservedNameIsCopiedAsAnAliasOfAnIndexOrOfATemplate() {
        shop.call(PRIMARY, "PUT", "/_index_template/@", """
                {'index_patterns': ['@*'], 'template': {'aliases': {'@.all': {}, 'evenkeel-readable-search': {},
                 'evenkeel-canary': {}, 'evenkeel-unreplicated': {}, 'evenkeel-retired-a': {}, '.own': {}}}}""");
        shop.write("@-1", IntStream.of(1), 1);

        replication.catchUp();

        replication.assertComparesEqual();
        shop.call(STANDBY, "PUT", "/@-2", "");
        assertThat(shop.get(STANDBY, "/@*/_alias").findValues("aliases")).hasSize(2)
                .allSatisfy(aliases -> assertThat(aliases.fieldNames()).toIterable().containsOnly(shop.name + ".all"));
    }

    /** Case 237. */
    @Test
    void aWiderPatternAdoptsTheCopiesAndStillRetiresThem() {
        Stream.of("@-items-1", "@-items-2").forEach(index -> shop.write(index, IntStream.range(0, 10), 1));
        items.catchUp();
        var copy = shop.get(STANDBY, "/@-items-2/_settings/index.uuid");
        shop.call(PRIMARY, "DELETE", "/@-items-1", "");

        replication.catchUp();

        assertThat(shop.retired()).hasSize(1);
        assertThat(shop.count(STANDBY, "@-items*")).isEqualTo(10);
        assertThat(shop.get(STANDBY, "/@-items-2/_settings/index.uuid")).isEqualTo(copy);
    }

    @Test
    void aNarrowerPatternLeavesTheOtherCopiesAlone() {
        Stream.of("@-items", "@-audit").forEach(index -> shop.write(index, IntStream.range(0, 10), 1));
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@-audit", "");

        items.catchUp();

        assertThat(shop.count(STANDBY, "@-audit")).isEqualTo(10);
    }

    /** Case 233. */
    @Test
    void anAliasWhoseWriteIndexIsNotSelectedIsReported() {
        shop.create("@-items", 1, "'aliases': {'@.live': {}}");
        shop.create("@-audit", 1, "'aliases': {'@.live': {'is_write_index': true}}");

        assertThat(items.once(INCOMPLETE).problems()).singleElement().asString().contains(shop.name + "-audit");
    }

    @Test
    void aForgedEntryInTheRegistryRetiresNoOtherIndex() {
        shop.write("@-items", IntStream.of(1), 1);
        items.catchUp();
        shop.call(STANDBY, "PUT", "/@-audit/_doc/1", "{}");
        editRegistry(registry -> {
            var link = registry.withObject("/links/" + shop.name + "-items").deepCopy();
            link.put("targetUuid", shop.get(STANDBY, "/@-audit/_settings").findPath("uuid").asText());
            registry.withObject("/links").set(shop.name + "-audit", link);
        });

        assertThat(items.catchUp().warnings()).singleElement().asString().contains(shop.name + "-audit");

        assertThat(shop.retired()).isEmpty();
        assertThat(shop.documents(STANDBY, "@-audit")).hasSize(1);
    }

    @Test
    void aForgedEntryInTheRegistryExpiresNoOldCopyOfAnotherIndex() {
        shop.write("@-audit", IntStream.of(1), 1);
        replication.of("@-audit").catchUp();
        shop.call(PRIMARY, "DELETE", "/@-audit", "");
        replication.of("@-audit").once(INCOMPLETE);
        shop.write("@-items", IntStream.of(1), 1);
        editRegistry(registry -> registry.withObject("/retired/0/deleted")
                .put("selectedBy", shop.name + "-items*")
                .withArray("soleAliases")
                .add(shop.name + "-items"));

        items.onceAfter(Duration.ofDays(2));

        assertThat(shop.retired()).hasSize(1);
    }

    private void editRegistry(Consumer<ObjectNode> edit) {
        shop.edit(STANDBY, Registry.INDEX, document -> {
            if (document.has("links")) {
                edit.accept(document);
            }
        });
    }

    @Test
    void aForgedUnreplicatedWriteChangesNoOtherIndex() throws Exception {
        shop.write("@-items", IntStream.of(1), 1);
        items.catchUp();
        shop.write("@-items", IntStream.of(2), 1);
        items.rewind();
        BOTH.forEach(cluster -> shop.call(cluster, "PUT", "/@-audit/_doc/1", "{}"));
        var forged = (ObjectNode) shop.documents(PRIMARY, Registry.UNREPLICATED).values().iterator().next();
        forged.put("index", shop.name + "-audit")
                .put("otherIndex", shop.get(STANDBY, "/@-audit/_settings").findPath("uuid").asText());
        shop.bulk(PRIMARY, Registry.UNREPLICATED, Stream.of("{'index': {'_id': '../../@-audit'}}\n" + forged));

        items.recover(WriteRecovery.Mode.CREATE);
        assertThat(items.recover(WriteRecovery.Mode.DISCARD)).isEqualTo("2:CONFLICT");

        BOTH.forEach(cluster -> assertThat(shop.documents(cluster, "@-audit")).containsOnlyKeys("1"));
        assertThat(items.recover(WriteRecovery.Mode.LIST)).isEmpty();
    }

    @Test
    void anExcludedIndexIsNotCopiedAndItsEarlierCopyIsNeverRetired() {
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@*']}");
        shop.write("@-tmp-1", IntStream.of(1), 1);
        replication.catchUp();
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@*'], 'priority': 2}");
        shop.call(PRIMARY, "DELETE", "/@-tmp-1", "");
        shop.write("@-tmp-2", IntStream.of(1), 1);
        shop.write("@-items", IntStream.of(1), 1);
        var excluding = replication.of("@*,-@-tmp-*");

        var status = excluding.catchUp();

        assertThat(status.indices()).map(IndexStatus::index).containsExactly(shop.name + "-items");
        assertThat(status.warnings()).isEmpty();
        assertThat(shop.get(STANDBY, "/@-tmp-*").fieldNames()).toIterable().containsExactly(shop.name + "-tmp-1");
        assertThat(shop.retired()).isEmpty();
        excluding.assertComparesEqual();
    }
}
