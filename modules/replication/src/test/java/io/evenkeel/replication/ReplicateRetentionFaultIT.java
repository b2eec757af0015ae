package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the target deletes after the source has, and what it never deletes. Case 224. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class ReplicateRetentionFaultIT extends ShopFixture {

    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration LATER = WEEK.plusHours(1);

    @BeforeEach
    void createAnIndexThatStays() {
        shop.write("@-stays", IntStream.of(1), 1);
    }

    private void copyAndDelete() {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "DELETE", "/@", "");
        replication.catchUp();
        assertThat(shop.retired()).hasSize(1);
    }

    @Test
    void aCopyWithoutASuccessorExpiresAfterTheRetentionAndNotEarlierForAFullDisk() throws IOException {
        copyAndDelete();
        replication.onceAfter(Duration.ofDays(1_000));
        assertThat(shop.retired()).as("without a retention").hasSize(1);

        replication.keepDeleted(WEEK);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.answers.put("/_nodes/stats/fs", new FaultyProxy.Answer(200, shop.expand(
                    "{'nodes': {'a': {'roles': ['data'], 'fs': {'total': {'total_in_bytes': 100, 'available_in_bytes': 6}}}}}")));
            replication.onceAfter(WEEK.minusHours(1));
            assertThat(shop.retired()).hasSize(1);

            replication.onceAfter(LATER);
        }
        assertThat(shop.retired()).isEmpty();
    }

    @Test
    void aWarningNamesTheSettingBeforeTheShardsRunOut() {
        copyAndDelete();
        int shards = shop.get(STANDBY, "/_cat/shards?format=json").size();
        String limit = "{'persistent': {'cluster.max_shards_per_node': %s}}";
        try {
            shop.call(STANDBY, "PUT", "/_cluster/settings", limit.formatted(shards + 1));
            assertThat(replication.catchUp().warnings()).anyMatch(warning -> warning.contains("--keep-deleted")
                    && warning.contains(Math.round(100.0 * shards / (shards + 1)) + " % of its shard limit"));

            replication.keepDeleted(WEEK);
            assertThat(replication.catchUp().warnings()).noneMatch(warning -> warning.contains("--keep-deleted"));
        } finally {
            shop.call(STANDBY, "PUT", "/_cluster/settings", limit.formatted("null"));
        }
    }

    @Test
    void aCopyWhoseNameHasReturnedAlmostEmptyNeverExpiresEvenIfThatIndexIsDeletedToo() {
        replication.keepDeleted(WEEK);
        copyAndDelete();
        var kept = shop.retired();
        shop.write("@", IntStream.range(0, 4), 1);
        replication.catchUp();
        replication.onceAfter(LATER);
        assertThat(shop.retired()).isEqualTo(kept);

        shop.call(PRIMARY, "DELETE", "/@", "");
        replication.catchUp();
        replication.onceAfter(LATER);

        assertThat(shop.retired()).isEqualTo(kept);
    }

    @Test
    void theCopiesThatAResyncOrARewindHasKeptNeverExpire() throws Exception {
        replication.keepDeleted(WEEK);
        replication.createAndCatchUp(10);
        shop.change(STANDBY, "1=2");
        replication.resync("@", ReplicationStatus.Outcome.CAUGHT_UP);
        replication.onceAfter(LATER);
        assertThat(shop.retired()).hasSize(1);

        shop.call(STANDBY, "DELETE", "/@", "");
        replication.rewind(true);
        replication.catchUp();
        replication.onceAfter(LATER);

        assertThat(shop.get(PRIMARY, "/evenkeel-retired-@*/_settings?expand_wildcards=all")).hasSize(1);
    }

    @Test
    void nothingExpiresWhileTheSourceIsDeadOrHasLostAShard() throws IOException {
        replication.keepDeleted(WEEK);
        shop.write("@-old", IntStream.of(1), 1);
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "DELETE", "/@-old", "");
        replication.catchUp();
        shop.source = URI.create("http://127.0.0.1:1");
        assertThatThrownBy(() -> replication.onceAfter(LATER)).hasCauseInstanceOf(ClusterException.class);
        shop.source = shop.url(PRIMARY);
        shop.loseShard(PRIMARY, 0);

        replication.onceAfter(LATER);

        assertThat(shop.retired()).hasSize(1);
    }

    private void putTemplate(ClusterId cluster, String name, String settings) {
        shop.call(cluster, "PUT", "/_component_template/" + name,
                "{'template': {'settings': {'max_result_window': 500}}}");
        shop.call(cluster, "PUT", "/_index_template/" + name,
                "{'index_patterns': ['%s-*'], 'composed_of': ['%s'], 'template': {'settings': {%s}}}"
                        .formatted(name.replaceAll("\\d", ""), name, settings));
    }

    private void deleteTemplate(String name) {
        shop.call(PRIMARY, "DELETE", "/_index_template/" + name, "");
        shop.call(PRIMARY, "DELETE", "/_component_template/" + name, "");
    }

    private List<String> listTemplates(String kind) {
        return shop.get(STANDBY, "/_" + kind + "/@*")
                .findValuesAsText("name")
                .stream()
                .map(name -> name.replace(shop.name, "@"))
                .toList();
    }

    @Test
    void aTemplateIsDeletedWithItsSourceOnlyIfReplicationHasWrittenItAndItIsUnchanged() {
        putTemplate(STANDBY, "@-own", "");
        List.of("@-own", "@-changed", "@-tuned", "@-replaced1").forEach(name -> putTemplate(PRIMARY, name, ""));
        shop.call(PRIMARY, "PUT", "/_template/@-legacy", "{'index_patterns': ['@-legacy-*']}");
        replication.catchUp();
        putTemplate(STANDBY, "@-changed", "'max_result_window': 7");
        putTemplate(STANDBY, "@-tuned", "'number_of_replicas': 0");
        List.of("@-own", "@-changed", "@-tuned", "@-replaced1").forEach(this::deleteTemplate);
        shop.call(PRIMARY, "DELETE", "/_template/@-legacy", "");
        putTemplate(PRIMARY, "@-replaced2", "");

        var status = replication.catchUp();

        for (String kind : List.of("index_template", "component_template")) {
            assertThat(listTemplates(kind)).containsExactlyInAnyOrder("@-own", "@-changed", "@-tuned", "@-replaced2");
        }
        assertThat(shop.get(STANDBY, "/_template/@*")).isEmpty();
        assertThat(status.warnings()).filteredOn(warning -> warning.contains(shop.name)).hasSize(2);
    }

    /** The stored state does not say which of several replications into a target has written a component. */
    @Test
    void aComponentTemplateIsDeletedOnlyTogetherWithATemplateOfTheSelection() {
        putTemplate(PRIMARY, "@-eu", "");
        replication.catchUp();
        deleteTemplate("@-eu");
        shop.call(STANDBY, "DELETE", "/_index_template/@-eu", "");

        replication.of("@-stays").catchUp();

        assertThat(listTemplates("component_template")).containsExactly("@-eu");
    }

    @Test
    void aClosedSuccessorCannotBeCountedSoItsPredecessorStays() throws IOException {
        replication.allowClose();
        copyAndDelete();
        shop.write("@", IntStream.range(0, 4), 1);
        replication.start();
        replication.awaitIndex(index -> index.index().equals("@") && index.state() == IndexStatus.State.FOLLOWING);

        shop.call(PRIMARY, "POST", "/@/_close", "");
        replication.awaitIndex(index -> index.state() == IndexStatus.State.CLOSED);
        shop.call(PRIMARY, "PUT", "/_template/@", "{'index_patterns': ['@-later-*']}");
        shop.awaitLog("templates.@: copied");
        shop.write("@-later-1", IntStream.of(1), 1);
        replication.awaitIndex(index -> index.index().equals("@-later-1"));

        assertThat(replication.readStatuses().getLast().problems()).isEmpty();
        assertThat(shop.retired()).hasSize(1);
    }

    /** Case 243. */
    @Test
    void theRetiredCopyOfAnExcludedIndexNeverExpires() {
        copyAndDelete();
        var narrowed = replication.of("@*,-@");
        narrowed.keepDeleted(WEEK);

        narrowed.onceAfter(LATER);

        assertThat(shop.retired()).hasSize(1);
    }

    /** Case 243. The alias of the current month has moved once, which looks like a rebuild. */
    @ParameterizedTest
    @CsvSource({"100, 1", "0, 0"})
    void onlyASuccessorWithTheSameIdsShortensTheRetention(int firstId, int keptAfterADay) {
        replication.keepDeleted(WEEK);
        shop.create("@-1", 1, "'aliases': {'@-now': {}}");
        shop.write("@-1", IntStream.range(0, 10), 1);
        replication.catchUp();
        shop.write("@-2", IntStream.range(firstId, firstId + 10), 1);
        shop.call(PRIMARY, "POST", "/_aliases",
                "{'actions': [{'add': {'index': '@-2', 'alias': '@-now'}}, {'remove_index': {'index': '@-1'}}]}");
        replication.catchUp();

        replication.onceAfter(Duration.ofHours(25));
        assertThat(shop.retired()).hasSize(keptAfterADay);

        replication.onceAfter(LATER);
        assertThat(shop.retired()).isEmpty();
    }

    /** Case 243. A second replication has written the template. */
    @Test
    void aTemplateOfExcludedIndicesIsNeitherCopiedNorDeleted() {
        putTemplate(PRIMARY, "@-tmp", "");
        replication.catchUp();
        deleteTemplate("@-tmp");
        putTemplate(PRIMARY, "@-tmp-new", "");

        replication.of("@*,-@-tmp-*").catchUp();

        assertThat(listTemplates("index_template")).containsExactly("@-tmp");
    }

}
