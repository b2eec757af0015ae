package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.doctor.Doctor;
import io.evenkeel.server.doctor.Finding;
import io.evenkeel.server.writer.ClusterPair;
import io.evenkeel.server.writer.WriterSetup;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The standby lacks an alias, and has another field type. No process of Evenkeel runs. */
@Tag("long")
@Tag("replication")
final class BrokenSearchesFaultIT extends ShopFixture {

    private static final String INDEX =
            "{'mappings': {'properties': {'user': {'properties': {'id': {'type': '%s'}}}}}}";
    private static final String DEAD = "http://127.0.0.1:1";
    private static final String IGNORED = "aliases.@-live, '@:mappings.properties.user.properties.id'";

    @BeforeEach
    void differ() {
        shop.call(PRIMARY, "PUT", "/@", INDEX.formatted("keyword"));
        shop.call(PRIMARY, "PUT", "/@/_alias/@-live", "");
        shop.call(STANDBY, "PUT", "/@", INDEX.formatted("long"));
    }

    private EvenkeelConfig config(Object primary, String ignored) {
        String yaml = """
                kafka: {bootstrapServers: '127.0.0.1:1'}
                schemaRegistry: {url: 'http://127.0.0.1:1'}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ['%s'], %s}, {id: standby, seeds: ['%s'], %s, ignoreDefinitions: [%s]}]
                """.formatted(primary, clusters.access(), shop.url(STANDBY), clusters.access(), shop.expand(ignored));
        return ConfigFile.parse("evenkeel.yaml", yaml + shop
                .expand("""
                        services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                          indices: [{name: '@*', syncedBy: external, timeField: at}]}]
                        """));
    }

    private static ClusterPair connect(EvenkeelConfig config) {
        return ClusterPair.of(PRIMARY, STANDBY, id -> WriterSetup.readAccess(config, id));
    }

    private List<DefinitionDifference> compare(EvenkeelConfig config) throws ClusterException {
        try (var pair = connect(config)) {
            return pair.compareDefinitions(List.of(shop.name + "*"), id -> config.cluster(id).indexSettings())
                    .differences();
        }
    }

    private List<String> findRepairedWithoutPrimary(List<DefinitionDifference> known, String ignored) {
        var config = config(DEAD, ignored);
        var cause = catchThrowableOfType(ClusterException.class, () -> compare(config));
        try (var pair = connect(config)) {
            return pair.findRepaired(known, id -> config.cluster(id).indexSettings(), cause);
        }
    }

    @Test
    void repairsCountAlthoughThePrimaryCannotBeRead() throws ClusterException {
        var known = compare(config(shop.url(PRIMARY), ""));
        String alias = shop.expand("@: aliases.@-live");
        String type = shop.expand("@: mappings.properties.user.properties.id.type");
        assertThat(findRepairedWithoutPrimary(known, "")).isEmpty();
        assertThat(findRepairedWithoutPrimary(known, IGNORED)).containsOnly(alias, type);

        shop.call(STANDBY, "PUT", "/@-2", INDEX.formatted("keyword"));
        shop.call(STANDBY, "PUT", "/@-2/_alias/@-live", "");
        assertThat(findRepairedWithoutPrimary(known, "")).as("the alias leads to another index").isEmpty();

        shop.call(STANDBY, "PUT", "/@/_alias/@-live", "");
        assertThat(findRepairedWithoutPrimary(known, "")).containsOnly(alias);

        shop.call(STANDBY, "POST", "/_aliases",
                "{'actions': [{'remove_index': {'index': '@'}}, {'add': {'index': '@-2', 'alias': '@'}}]}");
        assertThat(findRepairedWithoutPrimary(known, "")).containsOnly(alias, type);
    }

    @Test
    void aPipelineBlocksOnlyIfAnIndexOrATemplateNamesItAndUntilItIsRepaired() throws Exception {
        for (var cluster : List.of(PRIMARY, STANDBY)) {
            for (String id : List.of("@-of-index", "@-of-template", "@-of-requests")) {
                shop.putPipeline(cluster, id, cluster.value());
            }
            shop.call(cluster, "PUT", "/@/_settings", "{'default_pipeline': '@-of-index'}");
            shop.call(cluster, "PUT", "/_index_template/@",
                    "{'index_patterns': ['@-next-*'], 'template': {'settings': {'default_pipeline': '@-of-template'}}}");
        }
        String ofIndex = shop.expand("pipelines.@-of-index");
        String ofTemplate = shop.expand("pipelines.@-of-template");

        var known = compare(config(shop.url(PRIMARY), IGNORED));

        assertThat(known).filteredOn(DefinitionDifference::breaksStandby)
                .map(DefinitionDifference::path)
                .containsExactly(ofIndex, ofTemplate);
        assertThat(known).anyMatch(found -> found.path().startsWith(shop.expand("pipelines.@-of-requests")));
        assertThat(warnings(IGNORED)).anyMatch(text -> text.contains("does not fail over") && text.contains(ofIndex));
        assertThat(findRepairedWithoutPrimary(known, "")).isEmpty();
        assertThat(findRepairedWithoutPrimary(known, ofTemplate)).containsOnly(ofTemplate);
        shop.putPipeline(STANDBY, "@-of-index", PRIMARY.value());
        assertThat(findRepairedWithoutPrimary(known, "")).containsOnly(ofIndex);
    }

    @Test
    void doctorNamesBothUnlessTheyAreIgnored() throws Exception {
        assertThat(warnings("")).anySatisfy(text -> assertThat(text).contains("does not fail over to standby",
                "aliases." + shop.name + "-live", "id.type is keyword in primary, and long in standby"));

        assertThat(warnings(IGNORED)).noneMatch(text -> text.contains("does not fail over"));
        assertThat(compare(config(shop.url(PRIMARY), IGNORED))).noneMatch(DefinitionDifference::breaksSearches);
    }

    private List<String> warnings(String ignored) throws InterruptedException {
        var findings =
                new Doctor(config(shop.url(PRIMARY), ignored), true, Duration.ofSeconds(10)).check().get("definitions");
        assertThat(findings).noneMatch(finding -> finding.level() == Finding.Level.UNKNOWN);
        return findings.stream()
                .filter(finding -> finding.level() == Finding.Level.WARNING)
                .map(Finding::text)
                .toList();
    }
}
