package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.LiveReplication;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Routine work under faults, and as public reports describe it. "CCR" stands for the repository
 * opensearch-project/cross-cluster-replication, and "Elasticsearch" for elastic/elasticsearch.
 */
@Tag("long")
@Tag("replication")
final class ReplicateRoutineReportsFaultIT extends ShopFixture {

    private static final String STOP_RED = "{'analysis.analyzer.default': {'type': 'standard', 'stopwords': 'red'}}";
    private static final Duration WEEK = Duration.ofDays(7);

    @BeforeEach
    void allowClose() {
        replication.allowClose();
    }

    private LiveReplication startLive() {
        return new LiveReplication(shop, "@*", true);
    }

    private static void awaitCaughtUp(LiveReplication live) {
        await().atMost(Duration.ofSeconds(25)).untilAsserted(() -> {
            var status = live.status();
            assertThat(status.isSettled() && status.outcome() == Outcome.CAUGHT_UP).as("%s", status).isTrue();
        });
    }

    private void catchUpSoon() {
        try (var live = startLive()) {
            awaitCaughtUp(live);
        }
    }

    private String read(ClusterId cluster, String setting) {
        return shop.get(cluster, "/@/_settings?flat_settings=true").findPath("index." + setting).asText();
    }

    private void changeAnalyzerAndWrite() {
        shop.changeStatic(PRIMARY, "@", STOP_RED);
        shop.call(PRIMARY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");
    }

    private void assertHasNewAnalyzer() {
        assertThat(shop.search(STANDBY, "@", "name:shoe")).containsExactly("new");
        assertThat(shop.search(STANDBY, "@", "name:red")).isEmpty();
    }

    /** CCR 992: a new field needs an analyzer that is new too. The index is still empty. */
    @Test
    void aNewAnalyzerArrivesBeforeTheFieldThatUsesIt() {
        replication.createAndCatchUp(0);
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.own': {'type': 'standard', 'stopwords': ['red']}}");
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'properties': {'name': {'type': 'text', 'analyzer': 'own'}}}");
        shop.call(PRIMARY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");

        catchUpSoon();

        assertHasNewAnalyzer();
    }

    /** Elasticsearch 69889: only the analyzer for searches can be replaced. */
    @Test
    void aSearchAnalyzerIsReplacedByOneWithAnotherName() {
        String field = "{'properties': {'name': {'type': 'text', 'analyzer': 'standard', 'search_analyzer': '%s'}}}";
        shop.call(PRIMARY, "PUT", "/@",
                "{'settings': {'analysis.analyzer.v1.type': 'standard'}, 'mappings': " + field.formatted("v1") + "}");
        replication.catchUp();
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.v2': {'type': 'standard', 'stopwords': 'red'}}");
        shop.call(PRIMARY, "PUT", "/@/_mapping", field.formatted("v2"));
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.v1.type': null}");
        shop.call(PRIMARY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");

        catchUpSoon();

        assertHasNewAnalyzer();
        assertThat(read(STANDBY, "analysis.analyzer.v1.type")).isEmpty();
    }

    /** Elasticsearch 21242 and 23787: another default similarity, and a list that becomes empty. */
    @Test
    void oddStaticSettingsAreFollowed() {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'similarity.default': {'type': 'BM25', 'b': 0.5}, 'mapping.ignore_malformed': true,
                 'analysis.filter.größe': {'type': 'stop', 'stopwords': ['a,b', 'ü']}}}""");
        replication.catchUp();
        shop.changeStatic(PRIMARY, "@", """
                {'similarity.default': {'type': 'boolean', 'b': null}, 'mapping.ignore_malformed': null,
                 'mapping.coerce': false, 'analysis.filter.größe.stopwords': []}""");

        catchUpSoon();

        assertThat(read(STANDBY, "similarity.default.type")).isEqualTo("boolean");
        assertThat(shop.get(STANDBY, "/@/_settings").toString()).contains("\"stopwords\":[]", "coerce")
                .doesNotContain("ignore_malformed");
    }

    @Test
    void aClosedCopyIsNotCompleteIfItsSourceWasOpenForOneWrite() {
        replication.createAndCatchUp(3);
        shop.call(PRIMARY, "POST", "/@/_close", "");
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@/_open", "");
        shop.call(PRIMARY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");
        shop.call(PRIMARY, "POST", "/@/_close", "");

        replication.assertFails(FailureCode.INDEX_CLOSED);
    }

    /** CCR 1337: the target refuses the close during a snapshot, and the copy stayed closed. */
    @Test
    void aCloseThatASnapshotPreventsIsRepeated() throws IOException {
        replication.createAndCatchUp(3);
        changeAnalyzerAndWrite();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.answers.put(shop.expand("/@/_close"), new FaultyProxy.Answer(400,
                    shop.expand("{'error': {'type': 'snapshot_in_progress_exception', 'reason': 'snapshot'}}")));
            try (var live = startLive()) {
                live.awaitStatus(status -> status.toString().contains("snapshot"));
                assertThat(shop.count(STANDBY, "@")).isEqualTo(3);
                proxy.answers.clear();
                awaitCaughtUp(live);
            }
        }
        assertHasNewAnalyzer();
    }

    /** elastic/kibana 29887: a follower stays closed if it cannot be opened. */
    @Test
    void aCopyIsNotClosedWithoutThePrivilegeToOpenIt() throws IOException {
        replication.createAndCatchUp(3);
        changeAnalyzerAndWrite();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_open") ? 403 : 0;
            try (var live = startLive()) {
                live.awaitStatus(status -> status.toString().contains("BLOCKED") || !shop.isOpen(STANDBY, "@"));
            }
        }
        assertThat(shop.isOpen(STANDBY, "@")).isTrue();
    }

    @Test
    void aUserWhoMayNeitherCloseNorOpenContinuesWhenTheSourceIsOpened() throws IOException {
        replication.createAndCatchUp(3);
        shop.call(PRIMARY, "POST", "/@/_close", "");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_open") || path.contains("/_close") ? 403 : 0;
            replication.assertFails(FailureCode.BLOCKED);
            shop.call(PRIMARY, "POST", "/@/_open", "");
            shop.change(PRIMARY, "1=2");

            catchUpSoon();
        }
        shop.assertEqual("@");
    }

    @Test
    void aSlowCloseIsNotTakenForAnAbandonedOne() throws IOException {
        replication.createAndCatchUp(3);
        changeAnalyzerAndWrite();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> {
                if (path.endsWith("/_settings") && !shop.isOpen(STANDBY, "@")) {
                    Thread.sleep(9_000);
                }
                return 0;
            };
            catchUpSoon();
        }
        assertHasNewAnalyzer();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/_close", "/_settings", "/_open"})
    void aLostResponseLeavesNoCopyClosed(String lost) throws IOException {
        replication.createAndCatchUp(3);
        changeAnalyzerAndWrite();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var isLost = new AtomicBoolean();
            proxy.fault = (path, forward) -> {
                if (path.contains(lost) && (lost.equals("/_close") || !shop.isOpen(STANDBY, "@"))
                        && !isLost.getAndSet(true)) {
                    forward.run();
                    return FaultyProxy.DROP;
                }
                return 0;
            };
            catchUpSoon();
            assertThat(isLost).isTrue();
        }
        assertHasNewAnalyzer();
    }

    @Test
    void aStaticSettingFollowsAfterAProcessWasKilledInABatch() throws IOException {
        replication.createAndCatchUp(3);
        shop.change(PRIMARY, "0=2 1=2 2=2");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var isWritten = new AtomicBoolean();
            proxy.fault = (path, forward) -> {
                if (path.contains(shop.name + "/_bulk")) {
                    forward.run();
                    isWritten.set(true);
                }
                return isWritten.get() ? FaultyProxy.DROP : 0;
            };
            var process = replication.start();
            await().atMost(Duration.ofSeconds(30)).untilTrue(isWritten);
            process.kill9();
        }
        shop.target = shop.url(STANDBY);
        changeAnalyzerAndWrite();

        catchUpSoon();

        assertHasNewAnalyzer();
        shop.assertEqual("@");
    }

    @Test
    void twoReplicatorsChangeOneCopy() {
        replication.createAndCatchUp(3);
        changeAnalyzerAndWrite();

        try (var one = startLive(); var other = startLive()) {
            awaitCaughtUp(one);
            awaitCaughtUp(other);
        }

        assertHasNewAnalyzer();
    }

    /** CCR 1661 and Elasticsearch 58103: the replicas of the follower are its own. */
    @Test
    void ownReplicasAndAnOwnCodecReachAnExistingCopy() {
        replication.createAndCatchUp(3);
        replication.useOwnSettings(Map.of(), Map.of("auto_expand_replicas", "0-all", "number_of_replicas", "2", "codec",
                "best_compression", "refresh_interval", "-1"));
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'number_of_replicas': 3, 'refresh_interval': '2s'}");

        replication.catchUp();

        assertThat(read(STANDBY, "number_of_replicas")).isEqualTo("0");
        assertThat(read(STANDBY, "codec")).isEqualTo("best_compression");
        replication.assertComparesEqual();
    }

    /** CCR 35: a wrong value for the follower was found too late, and could not be corrected. */
    @Test
    void aWrongOwnSettingIsNamedAndCanBeCorrected() {
        replication.createAndCatchUp(3);
        // The value has the right format, so only the cluster can reject it.
        replication.useOwnSettings(Map.of(), Map.of("auto_expand_replicas", "2-1"));
        assertThat(replication.assertFails(FailureCode.DEFINITION_CONFLICT).message()).contains("auto_expand_replicas",
                "--standby-setting");

        replication.useOwnSettings(Map.of(), Map.of("auto_expand_replicas", "0-2"));
        replication.catchUp();

        assertThat(read(STANDBY, "auto_expand_replicas")).isEqualTo("0-2");
    }

    @Test
    void aTemplateKeepsASettingThatOnlyThePrimaryNamesAfterAFailover() throws Exception {
        shop.call(PRIMARY, "PUT", "/_index_template/@",
                "{'index_patterns': ['@*'], 'template': {'settings': {'refresh_interval': '2s'}}}");
        replication.useOwnSettings(Map.of("refresh_interval", "2s"), Map.of());
        replication.createAndCatchUp(3);

        replication.rewind();

        assertThat(replication.catchUp().problems()).isEmpty();
        assertThat(shop.get(PRIMARY, "/_index_template/@").findPath("refresh_interval").asText()).isEqualTo("2s");
        replication.assertComparesEqual();
    }

    /** CCR 304 and 198: trouble with one index has affected the others. */
    @Test
    void aRetiredCopyThatCannotBeDeletedDoesNotKeepTheOthers() {
        replication.keepDeleted(WEEK);
        List.of("@", "@-1", "@-2").forEach(index -> shop.write(index, IntStream.of(1), 1));
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@-1", "");
        replication.catchUp();
        var kept = shop.retired();
        shop.call(PRIMARY, "DELETE", "/@-2", "");
        replication.catchUp();
        shop.call(STANDBY, "PUT", "/" + kept.getFirst() + "/_settings", "{'index.blocks.read_only': true}");
        try {
            assertThat(replication.onceAfter(WEEK.plusHours(1)).problems()).singleElement()
                    .asString()
                    .contains(kept.getFirst());

            assertThat(shop.retired()).isEqualTo(kept);
        } finally {
            shop.call(STANDBY, "PUT", "/" + kept.getFirst() + "/_settings", "{'index.blocks.read_only': false}");
        }
    }

    /** CCR 1434 and 1364: the leader closes and later deletes its old indices, and the follower keeps them. */
    @Test
    void theCopyOfAnIndexThatWasClosedAndDeletedExpires() {
        replication.keepDeleted(WEEK);
        List.of("@", "@-1").forEach(index -> shop.write(index, IntStream.of(1), 1));
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@-1/_close", "");
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@-1", "");
        replication.catchUp();
        assertThat(shop.retired()).hasSize(1);

        replication.onceAfter(WEEK.plusHours(1));

        assertThat(shop.retired()).isEmpty();
    }

    /** The new source has no template, and an application has just created an index in it. */
    @Test
    void aReplacedSourceDeletesNoTemplate() {
        shop.call(PRIMARY, "PUT", "/_index_template/@.v1", "{'index_patterns': ['@*']}");
        replication.createAndCatchUp(3);
        String cluster = shop.get(PRIMARY, "/").path("cluster_uuid").asText();
        shop.edit(STANDBY, Registry.INDEX, document -> document.findParents("sourceCluster")
                .forEach(link -> ((ObjectNode) link).put("sourceCluster", "old" + cluster)));
        shop.call(PRIMARY, "DELETE", "/_index_template/@.v1", "");
        shop.write("@-today", IntStream.of(1), 1);

        replication.assertFails(FailureCode.SOURCE_REPLACED);

        assertThat(shop.get(STANDBY, "/_index_template/@*").path("index_templates")).hasSize(1);
    }

    @Test
    void aTemplateThatMayNotBeDeletedIsReportedAndDeletedLater() throws IOException {
        shop.call(PRIMARY, "PUT", "/_index_template/@.%C3%BC+1", "{'index_patterns': ['@*']}");
        replication.createAndCatchUp(3);
        shop.call(PRIMARY, "DELETE", "/_index_template/@.%C3%BC+1", "");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.startsWith(shop.expand("/_index_template/@")) ? 403 : 0;
            assertThat(replication.onceAfter(Duration.ZERO).problems()).anyMatch(each -> each.contains("not deleted"));

            proxy.fault = FaultyProxy.NONE;
            replication.catchUp();
        }
        assertThat(shop.get(STANDBY, "/_index_template/@*").path("index_templates")).isEmpty();
    }

    /** Elasticsearch 28111: one index has documents of two analyzers. replicate.md names this limit. */
    @Test
    void aDocumentThatIsCopiedAfterAStaticChangeGetsTheNewAnalyzer() {
        replication.createAndCatchUp(1);
        shop.call(PRIMARY, "PUT", "/@/_doc/late", "{'name': 'red hat'}");
        shop.changeStatic(PRIMARY, "@", STOP_RED);

        catchUpSoon();

        String query = "{'query': {'term': {'name': 'red'}}}";
        assertThat(shop.count(STANDBY, "@")).isEqualTo(shop.count(PRIMARY, "@"));
        assertThat(shop.call(PRIMARY, "POST", "/@/_count", query).path("count").asInt()).isOne();
        assertThat(shop.call(STANDBY, "POST", "/@/_count", query).path("count").asInt()).isZero();
    }

    @Test
    void anOldVersionIsClosedAfterARebuildAndDeletedLater() {
        shop.create("@-v1", 1, "'aliases': {'@': {}}");
        shop.write("@-v1", IntStream.of(1), 1);
        replication.catchUp();
        shop.write("@-v2", IntStream.of(1), 2);
        shop.call(PRIMARY, "POST", "/@-v1/_close", "");
        catchUpSoon();
        shop.call(PRIMARY, "POST", "/_aliases",
                "{'actions': [{'remove': {'index': '@-v1', 'alias': '@'}}, {'add': {'index': '@-v2', 'alias': '@'}}]}");
        catchUpSoon();
        assertThat(shop.get(STANDBY, "/_cat/aliases/@?format=json").findValuesAsText("index"))
                .containsExactly(shop.expand("@-v2"));
        shop.call(PRIMARY, "DELETE", "/@-v1", "");
        catchUpSoon();
        assertThat(shop.retired()).hasSize(1);

        replication.onceAfter(Duration.ofHours(25));

        assertThat(shop.retired()).isEmpty();
    }

    @Test
    void anIndexThatIsClosedInBothClustersIsOpenedAfterAFailover() throws Exception {
        replication.createAndCatchUp(3);
        shop.call(PRIMARY, "POST", "/@/_close", "");
        replication.catchUp();
        replication.rewind();
        catchUpSoon();

        shop.call(STANDBY, "POST", "/@/_open", "");
        shop.change(STANDBY, "1=2");
        catchUpSoon();

        assertThat(shop.changes(PRIMARY, 3)).isEqualTo("1=2");
    }

    @Test
    void aStaticSettingFollowsAfterARewindOfACopyThatWasLeftBehind() throws Exception {
        replication.createAndCatchUp(3);
        shop.change(PRIMARY, "1=5");
        shop.changeStatic(STANDBY, "@", STOP_RED);
        shop.call(STANDBY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");

        replication.rewind();
        catchUpSoon();

        shop.assertEqual("@");
        assertThat(
                shop.call(PRIMARY, "POST", "/@/_count", "{'query': {'term': {'name': 'red'}}}").path("count").asInt())
                .isZero();
    }
}
