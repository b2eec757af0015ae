package io.evenkeel.server.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.server.writer.WriterSetup;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WritesConfigTest {

    private static final ClusterId PRIMARY = new ClusterId("a");

    private static Writes parse(String entry) {
        return file(entry, "{}").writes();
    }

    private static EvenkeelConfig file(String entry, String writer) {
        return ConfigFile.parse("test.yaml",
                """
                        kafka: {bootstrapServers: "k:9092"}
                        schemaRegistry: {url: "http://r"}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: a, seeds: ["http://a"], apiKey: "${PROBE}"}, {id: b, seeds: ["http://b"]}]
                        services: [{name: search, primary: a, standby: b, dns: {strategy: health-check, healthCheckId: h, checkRecords: false},
                                    indices: [{name: "order*", syncedBy: external, timeField: at}, %s]}]
                        writer: %s"""
                        .formatted(entry, writer),
                Optional::of);
    }

    /** Otherwise a page would say that the data is not checked, and no alert would follow its lag. */
    @Test
    void theAlertRulesKnowTheQueuedIndices() {
        var services = file("{name: products, syncedBy: queue}", "{}").alerts().policy().forAlerts().services();

        assertThat(services.getFirst().queues()).hasSize(1);
    }

    @Test
    void withoutQueuedIndicesNoTopicIsNeeded() {
        assertThat(parse("").topics(new Topics())).isEmpty();
    }

    @Test
    void defaults() {
        var writes = parse("{name: products, syncedBy: queue}");

        var index = writes.indices().getFirst();
        assertThat(index.topic())
                .isEqualTo(new TopicSpec<>("evenkeel.writes.search.products", byte[].class, 12, Map.of("cleanup.policy",
                        "delete", "retention.ms", "604800000", "message.timestamp.type", "LogAppendTime")));
        assertThat(index.version(5)).isEqualTo((1L << 40) + 5);
        assertThat(writes.targets()).containsEntry(PRIMARY, new Writes.Target(List.of(URI.create("http://a")),
                RequestCredentials.NONE, RequestCredentials.NONE, Optional.empty(), Optional.empty(), null));
        assertThat(writes.pace()).isEqualTo(new Pace(4, Duration.ofSeconds(1)));
        assertThat(writes.metrics().port()).isEqualTo(9466);
    }

    @Test
    void everyKeyIsRead() {
        var writes = file("{name: products, syncedBy: queue, partitions: 3, retention: 1h, epoch: 0}",
                """
                        {metrics: {port: 1}, parallel: 30, pollInterval: 5s,
                         clusters: {a: {compress: false, urls: ["http://data"], apiKey: "${WRITE}", manage: {apiKey: "${MANAGE}"}}}}""")
                .writes();

        var index = writes.indices().getFirst();
        assertThat(index.topic().partitions()).isEqualTo(3);
        assertThat(index.topic().configs()).containsEntry("retention.ms", "3600000");
        assertThat(index.version(5)).isEqualTo(5);
        var target = requireNonNull(writes.targets().get(PRIMARY));
        assertThat(target.urls()).containsExactly(URI.create("http://data"));
        assertThat(((ClusterCredentials) target.auth()).authorization()).isEqualTo("ApiKey WRITE");
        assertThat(((ClusterCredentials) target.manageAuth()).authorization()).isEqualTo("ApiKey MANAGE");
        assertThat(writes.metrics().port()).isEqualTo(1);
        assertThat(writes.pace()).isEqualTo(new Pace(30, Duration.ofSeconds(5)));
        assertThat(target.compresses()).isFalse();
    }

    @Test
    void theGatesGetTheMaximumLagOfAQueuedIndex() {
        var writes = parse("{name: p, syncedBy: queue, maxLag: 5m}");

        var index = writes.indices().getFirst();
        assertThat(writes.queuesOf(index.service())).containsExactly(new WriteQueue("p", Duration.ofMinutes(5)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: p}                                              | indices[1].syncedBy: must be replication
            products                                               | indices[1]: must be
            {syncedBy: queue}                                      | name: is missing
            {name: p, syncedBy: queue, service: search}            | service: is not a key here
            {name: "*", syncedBy: external, timeField: at}         | must be a name or a pattern
            {name: "p,q", syncedBy: external, timeField: at}       | must be a name or a pattern
            {name: .., syncedBy: external, timeField: at}          | must be a name or a pattern
            {name: "p*,-q", syncedBy: external, timeField: at}     | may have exclusions only
            {name: "p,-q", syncedBy: replication}                  | may have exclusions only
            {name: "p*,q*", syncedBy: replication}                 | must be a name or a pattern
            {name: "p*,-", syncedBy: replication}                  | must be a name or a pattern
            {name: "o*,-orders", syncedBy: replication}            | must not overlap with the entry order*
            {name: p, syncedBy: ccr}                               | was 'ccr'
            {name: p, syncedBy: external, timeField: ""}           | timeField: is missing
            {name: p, syncedBy: external}                          | timeField: is missing
            {name: p, syncedBy: external, timeField: at, epoch: 2} | epoch: is not a key here
            {name: "order*", syncedBy: external, timeField: at}    | must be listed once
            {name: p, syncedBy: queue, timeField: at}              | timeField: is not a key here
            {name: "logs-*", syncedBy: queue}                      | must be one index or alias
            {name: p, syncedBy: queue}, {name: p, syncedBy: queue} | a/p has a queue already
            {name: orders, syncedBy: queue}                        | must not match the direct index order*
            {name: p, syncedBy: replication, timeField: at}        | timeField: is not a key here
            {name: p, syncedBy: replication, maxLag: 5s}           | maxLag: must be
            {name: orders, syncedBy: replication}                  | must not overlap with the entry order*
            {name: p, syncedBy: queue}, {name: "p*", syncedBy: replication} | must not match the direct index p*
            """)
    void mistakesAreNamed(String entry, String complaint) {
        assertThatThrownBy(() -> parse(entry)).hasMessageContaining(complaint);
    }

    @ParameterizedTest
    @CsvSource({"replication", "queue", "external"})
    void aServiceWithOneClusterInBothRolesIsNamedWhateverSyncsItsIndex(String syncedBy) {
        assertThatThrownBy(() -> ConfigFile.parse("test.yaml", """
                clusters: [{id: a}]
                services: [{name: search, primary: a, standby: a, indices: [{name: p, syncedBy: %s}]}]
                """.formatted(syncedBy))).isInstanceOf(ConfigException.class)
                .hasMessageContaining("standby: must not be the same cluster as primary");
    }

    @Test
    void theUrlsOfAClusterMustHaveTheSamePath() {
        assertThatThrownBy(() -> file("", "{clusters: {a: {urls: ['http://one/es', 'http://two']}}}"))
                .hasMessageContaining("urls: must all have the same path");
        assertThat(file("", "{clusters: {a: {urls: ['http://one/', 'http://two']}}}").writes().targets())
                .containsKey(PRIMARY);
    }

    @Test
    void aQueuedIndexMustNotBeExternalInAnotherServiceOfItsClusters() {
        String withSecondService =
                """
                        {name: products, syncedBy: queue}]},
                          {name: shop, primary: b, standby: a, dns: {strategy: health-check, healthCheckId: i, checkRecords: false},
                           indices: [{name: "prod*", syncedBy: external, timeField: at}""";

        assertThatThrownBy(() -> parse(withSecondService))
                .hasMessageContaining("services[0].indices[1].name: must not match the direct index prod*");
    }

    @Test
    void theWriterKnowsOnlyTheClustersOfTheFile() {
        assertThatThrownBy(() -> file("", "{clusters: {c: {}}}")).hasMessageContaining("Allowed: a, b");
    }

    @Test
    void whatAPatternExcludesMayBeSyncedInAnotherWay() {
        var config = file("{name: 'o*,-order*,-offers', syncedBy: replication}, {name: offers, syncedBy: queue}", "{}");

        assertThat(config.policies().decision().services().getFirst().indexNames()).containsExactly("offers", "order*",
                "o*,-order*,-offers");
    }

    @Test
    void theBatchSizeLimitsEveryReaderOfDocuments() {
        var config = file("{name: p, syncedBy: replication}", "{batchSize: 7}");

        assertThat(WriterSetup.manageAccess(config, PRIMARY).batchSize()).isEqualTo(7);
        assertThat(WriterSetup.readAccess(config, PRIMARY).batchSize()).isEqualTo(7);
        assertThatThrownBy(() -> file("{name: p, syncedBy: replication}", "{batchSize: 0}"))
                .hasMessageContaining("batchSize");
    }

    @Test
    void aRetentionBelongsToThePatternOfItsEntry() {
        assertThat(parse("{name: 'day-*,-day-tmp', syncedBy: replication, keepDeleted: 7d}").keepDeleted())
                .isEqualTo(Map.of(new ServiceId("search"), Map.of("day-*", Duration.ofDays(7))));
        assertThatThrownBy(() -> parse("{name: p, syncedBy: replication, keepDeleted: 7m}"))
                .hasMessageContaining("keepDeleted: must be a duration from 1h");
    }

    @Test
    void replicationDecidesAboutVersionsUnlessTheEntryDoes() {
        assertThat(parse("{name: p, syncedBy: replication}").keepVersions()).isEmpty();
        assertThat(parse("{name: 'day-*,-day-tmp', syncedBy: replication, keepVersions: false}").keepVersions())
                .isEqualTo(Map.of(new ServiceId("search"), Map.of("day-*", false)));
    }

    @Test
    void aReplicatedEntryCanHaveLogs() {
        assertThat(file("{name: p, syncedBy: replication, mode: append}", "{}").services().getFirst().direct())
                .extracting(DirectIndex::onlyAppends)
                .containsExactly(false, true);
        assertThatThrownBy(() -> parse("{name: p, syncedBy: external, timeField: at, mode: append}"))
                .hasMessageContaining("mode");
        assertThatThrownBy(() -> parse("{name: '.ds-logs-*', syncedBy: replication}"))
                .hasMessageContaining("must name a data stream");
    }

    @Test
    void onlyAReplicatedEntryCanBeUsedThroughAliasesOnly() {
        assertThat(file("{name: p, syncedBy: replication, aliasesOnly: true}", "{}").services().getFirst().direct())
                .extracting(DirectIndex::aliasesOnly)
                .containsExactly(false, true);
        assertThatThrownBy(() -> parse("{name: p, syncedBy: external, timeField: at, aliasesOnly: true}"))
                .hasMessageContaining("aliasesOnly");
        assertThatThrownBy(() -> parse(
                "{name: 'p*', syncedBy: replication, aliasesOnly: true}, {name: p-audit, syncedBy: replication}"))
                .hasMessageContaining("must come before the entry p*");
    }

    private static PerClusterSettings parseIndexSettings(String settings) {
        return ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "k:9092"}
                schemaRegistry: {url: "http://r"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: a, seeds: ["http://a"], indexSettings: %s}]""".formatted(settings))
                .cluster(PRIMARY)
                .indexSettings();
    }

    @Test
    void theLaterPatternDecidesASettingOfACluster() {
        var settings = parseIndexSettings(
                "{'*': {index.number_of_replicas: 0, refresh_interval: 5s}, 'shop-*': {refresh_interval: 30s}}");

        assertThat(settings.find(List.of("shop-1")))
                .isEqualTo(Map.of("number_of_replicas", "0", "refresh_interval", "30s"));
        assertThat(settings.find(List.of("shop-*", "log-*"))).containsEntry("refresh_interval", "5s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'*': {number_of_shards: 3}}         | number_of_shards cannot be set per cluster
            {'*': {translog.durability: async}}  | cannot be set per cluster
            {'*': {refresh_interval: 30}}        | a time with its unit
            {'*': {replicas: 0}}                 | replicas cannot be set per cluster
            {'*': {refresh_interval: ''}}         | needs a name and a value
            {'a,b': {refresh_interval: 1s}}      | one name or pattern
            {'*': {analysis: {filter: x}}}       | must be a single value
            {number_of_replicas: 0}              | must be a mapping""")
    void aWrongSettingOfAClusterIsNamed(String settings, String complaint) {
        assertThatThrownBy(() -> parseIndexSettings(settings)).hasMessageContaining(complaint);
    }
}
