package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.replication.testing.Synonyms;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each cluster keeps the settings that it has for itself, in both directions. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateOwnSettingsFaultIT extends ShopFixture {

    private String read(ClusterId cluster, String index, String setting) {
        return shop.get(cluster, "/" + index + "/_settings?flat_settings=true").findPath("index." + setting).asText();
    }

    private void writeSynonymFiles() throws IOException {
        assumeTrue(TwoClusters.hasAllModules(), "synonyms need the module analysis-common");
        shop.writeConfigFile(PRIMARY, "@-F111", "tv, television");
        shop.writeConfigFile(STANDBY, "@-F222", "tv, television");
    }

    private void nameBothPaths() {
        replication.useOwnSettings(Map.of(Synonyms.PATH, shop.expand("@-F111")),
                Map.of(Synonyms.PATH, shop.expand("@-F222")));
    }

    /** Case 222. */
    @Test
    void aSynonymFileMayHaveAnotherPathInEachCluster() throws Exception {
        writeSynonymFiles();
        shop.call(PRIMARY, "PUT", "/_index_template/@",
                "{'index_patterns': ['@-s*'], 'template': " + Synonyms.definition(Synonyms.fromFile("@-F111")) + "}");
        shop.call(PRIMARY, "PUT", "/@-s1/_doc/1", "{'name': 'television'}");
        shop.write("@-plain", IntStream.of(1), 1);
        nameBothPaths();

        replication.catchUp();
        assertThat(shop.search(STANDBY, "@-s1", "name:tv")).containsExactly("1");
        assertThat(read(STANDBY, "@-plain", Synonyms.PATH)).isEmpty();
        replication.assertComparesEqual();

        shop.call(STANDBY, "PUT", "/@-s2/_doc/2", "{'name': 'television'}");
        replication.rewind();
        replication.catchUp();
        assertThat(shop.search(PRIMARY, "@-s*", "name:tv")).containsExactly("1", "2");
        replication.assertComparesEqual();
    }

    @Test
    void thePreparedIndexStaysIfTheTargetCannotCreateACopy() throws IOException {
        writeSynonymFiles();
        shop.call(PRIMARY, "PUT", "/@", Synonyms.definition(Synonyms.fromFile("@-F111")));
        shop.call(STANDBY, "PUT", "/@", Synonyms.definition(Synonyms.fromFile("@-F222")));

        assertThat(replication.assertFails(FailureCode.UNSUPPORTED_INDEX).message()).contains("--standby-setting");

        assertThat(read(STANDBY, "@", Synonyms.PATH)).endsWith("F222");
    }

    @Test
    void aNewFileInTheSourceIsReportedUntilBothPathsAreNamedAgain() throws IOException {
        writeSynonymFiles();
        shop.call(PRIMARY, "PUT", "/@", Synonyms.definition(Synonyms.fromFile("@-F111")));
        nameBothPaths();
        replication.catchUp();
        shop.writeConfigFile(PRIMARY, "@-F333", "telly, television");

        shop.changeStatic(PRIMARY, "@", Synonyms.fromFile("@-F333"));

        assertThat(replication.compareDefinitions().differences()).map(DefinitionDifference::path)
                .containsExactly(shop.name + ": settings." + Synonyms.PATH);
        replication.once(ReplicationStatus.Outcome.INCOMPLETE);

        shop.writeConfigFile(STANDBY, "@-F444", "telly, television");
        replication.useOwnSettings(Map.of(Synonyms.PATH, shop.expand("@-F333")),
                Map.of(Synonyms.PATH, shop.expand("@-F444")));
        replication.allowClose();
        replication.catchUp();
        assertThat(read(STANDBY, "@", Synonyms.PATH)).endsWith("F444");
    }

    @Test
    void aFailoverDoesNotCarryTheSettingsOfTheStandbyToThePrimary() throws Exception {
        shop.call(PRIMARY, "PUT", "/_index_template/@",
                "{'index_patterns': ['@*'], 'template': {'settings': {'number_of_replicas': 1, 'refresh_interval': '2s'}}}");
        shop.write("@", IntStream.of(1), 1);
        replication.useOwnSettings(Map.of(), Map.of("number_of_replicas", "2", "refresh_interval", "30s"));
        replication.catchUp();
        assertThat(read(STANDBY, "@", "number_of_replicas")).isEqualTo("2");

        replication.useOwnSettings(Map.of(), Map.of("number_of_replicas", "0", "refresh_interval", "30s"));
        replication.catchUp();
        shop.call(STANDBY, "PUT", "/@-new/_doc/1", "{}");
        replication.rewind();
        replication.catchUp();

        for (String index : List.of("@", "@-new")) {
            assertThat(read(STANDBY, index, "number_of_replicas")).isEqualTo("0");
            assertThat(read(STANDBY, index, "refresh_interval")).isEqualTo("30s");
            assertThat(read(PRIMARY, index, "number_of_replicas")).isEqualTo("1");
        }
        assertThat(read(PRIMARY, "@", "refresh_interval")).isEqualTo("2s");
        assertThat(read(PRIMARY, "@-new", "refresh_interval")).isEmpty();
        replication.assertComparesEqual();
    }
}
