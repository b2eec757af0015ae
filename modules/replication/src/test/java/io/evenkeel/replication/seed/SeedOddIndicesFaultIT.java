package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.SeedRules.Action;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds of indices with unusual settings, names or histories. */
@Tag("long")
@Tag("seeding")
@Tag("on-opensearch-3")
final class SeedOddIndicesFaultIT extends ShopFixture {

    private static final Duration LIMIT = Duration.ofSeconds(25);
    private static final String ONE_SHARD = "'number_of_shards': 1";

    /** The price of each document, by index, and then by id and routing. */
    private final Map<String, Map<String, Integer>> ledger = new HashMap<>();
    private int lastPrice;

    @BeforeEach
    void useRepositories() {
        shop.createRepositories();
        replication.useRepository(true);
        replication.limit = LIMIT;
    }

    private void create(String index, String settings) {
        shop.call(PRIMARY, "PUT", "/" + encode(index), """
                {'settings': {'number_of_replicas': 0, %s},
                 'mappings': {'_routing': {'required': true}, 'properties': {'price': {'type': 'long'}}}}"""
                .formatted(settings));
        ledger.put(index, new TreeMap<>());
        write(index, 0, 60);
    }

    private String encode(String index) {
        return URLEncoder.encode(shop.expand(index), UTF_8);
    }

    private void write(String index, int from, int to) {
        int price = ++lastPrice;
        shop.bulk(PRIMARY, encode(index),
                IntStream.range(from, to).mapToObj(id -> action("index", id) + "\n{'price': " + price + "}"));
        IntStream.range(from, to).forEach(id -> ledger.get(index).put(key(id), price));
    }

    /** Creates, updates and deletes some documents. */
    private void change(String index) {
        write(index, 50, 70);
        shop.bulk(PRIMARY, encode(index), IntStream.range(10, 20).mapToObj(id -> action("delete", id)));
        IntStream.range(10, 20).forEach(id -> ledger.get(index).remove(key(id)));
    }

    private static String action(String kind, int id) {
        return "{'%s': {'_id': '%d', 'routing': 'r%d'}}".formatted(kind, id, id % 7);
    }

    private static String key(int id) {
        return id + "/r" + id % 7;
    }

    private Map<String, Integer> readCopy(String index) {
        var prices = new TreeMap<String, Integer>();
        shop.documents(STANDBY, encode(index)).forEach((id, source) -> prices.put(id, source.path("price").asInt()));
        return prices;
    }

    private String readSetting(ClusterId cluster, String index, String setting) {
        return shop.get(cluster, "/" + encode(index) + "/_settings?flat_settings").findPath(setting).asText();
    }

    private void assertSeededAndEqual() {
        ledger.forEach((index, prices) -> {
            assertThat(readCopy(index)).as(index).isEqualTo(prices);
            assertThat(shop.count(STANDBY, encode(index))).as(index).isEqualTo(prices.size());
            assertThat(readSetting(STANDBY, index, "index.creation_date")).as("%s", replication.events)
                    .isEqualTo(readSetting(PRIMARY, index, "index.creation_date"));
        });
        assertThat(shop.snapshots(PRIMARY)).noneMatch(name -> name.startsWith("evenkeel-"));
    }

    private void assertSeedsAndFollows() {
        replication.catchUp();
        assertSeededAndEqual();
        ledger.keySet().forEach(this::change);
        replication.catchUp();
        assertSeededAndEqual();
    }

    private String takeOwnSnapshot() {
        String path = "/_snapshot/" + shop.repository(PRIMARY) + "/nightly";
        shop.call(PRIMARY, "PUT", path + "?wait_for_completion=true",
                "{'indices': '@', 'include_global_state': false}");
        return path;
    }

    /** Raises the primary term and changes no setting, as the restart of a node does. */
    private void restartShard(ClusterId cluster) {
        long before = readTerm(cluster);
        shop.call(cluster, "POST", "/_cluster/reroute",
                "{'commands': [{'cancel': {'index': '@', 'shard': 0, 'node': '%s', 'allow_primary': true}}]}"
                        .formatted(cluster));
        await().atMost(Shop.LIMIT).until(() -> readTerm(cluster) > before);
        shop.call(cluster, "GET", "/_cluster/health/@?wait_for_status=yellow&wait_for_no_initializing_shards", "");
    }

    private long readTerm(ClusterId cluster) {
        return shop.get(cluster, "/_cluster/state/metadata/@").findPath("primary_terms").path("0").asLong();
    }

    /** The engines reuse the metadata of an earlier snapshot, with its primary terms, unless a definition differs. */
    private void createWithASnapshotFromAnEarlierTerm() {
        create("@", ONE_SHARD);
        takeOwnSnapshot();
        IntStream.range(0, 3).forEach(_ -> restartShard(PRIMARY));
        write("@", 0, 5);
    }

    /** @param laterWrites how many documents the source gets between the snapshot and its confirmation */
    private void restoreAndChangeWithoutTheBlock(int laterWrites, String method, String path) throws Exception {
        try (var steps = new SeedSteps(shop, replication).begin()) {
            steps.takeSnapshot();
            write("@", 100, 100 + laterWrites);
            steps.advanceTo(Action.STORE_POSITIONS);
        }
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': null}");
        shop.call(STANDBY, method, path, method.equals("PUT") ? "{'price': 0}" : "");
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': true}");
    }

    private void assertStopsAndKeepsTheForeignWrite() {
        var status = replication.onceAfter(Duration.ZERO);
        assertThat(readCopy("@").keySet()).as("%s after %s", status.outcome(), replication.events)
                .contains("foreign/r");
        assertThat(status.outcome()).isEqualTo(Outcome.INCOMPLETE);
    }

    @Test
    void aPartitionedIndexKeepsItsRouting() {
        create("@", "'number_of_shards': 4, 'number_of_routing_shards': 4, 'routing_partition_size': 2");

        var status = replication.onceAfter(Duration.ZERO);
        assertThat(readSetting(STANDBY, "@", "index.routing_partition_size")).as("%s", status).isEqualTo("2");
        assertSeedsAndFollows();
    }

    @Test
    void aCopyFromARepositoryWithAnOlderSnapshotSurvivesAFailoverAndARestart() throws Exception {
        createWithASnapshotFromAnEarlierTerm();
        replication.catchUp();
        replication.rewind();
        replication.catchUp();
        restartShard(STANDBY);

        var status = replication.onceAfter(Duration.ZERO);
        assertThat(status.outcome()).as("terms %d and %d, %s", readTerm(PRIMARY), readTerm(STANDBY), status)
                .isEqualTo(Outcome.CAUGHT_UP);
    }

    @Test
    void aForeignWriteIsKeptAlthoughTheRepositoryHasAnOlderSnapshot() throws Exception {
        createWithASnapshotFromAnEarlierTerm();
        restoreAndChangeWithoutTheBlock(10, "PUT", "/@/_doc/foreign?routing=r&refresh=true");

        assertStopsAndKeepsTheForeignWrite();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aForeignWriteThatIsNotSearchableYetIsKept(int laterWrites) throws Exception {
        create("@", ONE_SHARD + ", 'refresh_interval': -1");
        restoreAndChangeWithoutTheBlock(laterWrites, "PUT", "/@/_doc/foreign?routing=r");

        assertStopsAndKeepsTheForeignWrite();
    }

    @Test
    void aCopyWithAForeignDeleteHasNotCaughtUp() throws Exception {
        create("@", ONE_SHARD);
        restoreAndChangeWithoutTheBlock(10, "DELETE", "/@/_doc/1?routing=r1&refresh=true");

        replication.assertFails(FailureCode.TARGET_OCCUPIED);
    }

    @Test
    void anIndexWithAnArchivedSettingIsSeeded() {
        create("@", ONE_SHARD);
        String snapshot = takeOwnSnapshot();
        shop.call(PRIMARY, "DELETE", "/@", "");
        // A restore archives a setting that the cluster does not know, as an upgrade does.
        var restored = Indices.send(shop.url(PRIMARY), "POST", snapshot + "/_restore?wait_for_completion=true",
                shop.expand("{'index_settings': {'index.removed_plugin.enabled': true}}"));
        assertThat(restored.statusCode()).as(restored.body()).isEqualTo(200);
        assertThat(readSetting(PRIMARY, "@", "archived.index.removed_plugin.enabled")).isEqualTo("true");

        assertSeedsAndFollows();
    }

    @Test
    void clonedSplitAndShrunkIndicesAreSeeded() {
        create("@", "'number_of_shards': 2, 'number_of_routing_shards': 4");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks.write': true}");
        Map.of("clone", 2, "split", 4, "shrink", 1).forEach((kind, shards) -> {
            shop.call(PRIMARY, "POST", "/@/_" + kind + "/@-" + kind, """
                    {'settings': {'index.number_of_shards': %d, 'index.number_of_replicas': 0,
                                  'index.blocks.write': null}}""".formatted(shards));
            shop.call(PRIMARY, "GET", "/_cluster/health/@-" + kind + "?wait_for_status=green", "");
            ledger.put("@-" + kind, new TreeMap<>(ledger.get("@")));
        });
        shop.call(PRIMARY, "DELETE", "/@", "");
        ledger.remove("@");

        assertSeedsAndFollows();
    }

    @Test
    void aHiddenAndReadOnlyIndexIsSeeded() {
        create("@", ONE_SHARD + ", 'hidden': true");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks.read_only': true}");
        var named = replication.of("@");
        named.useRepository(true);
        named.limit = LIMIT;
        try {
            named.catchUp();
        } finally {
            shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks.read_only': null}");
        }
        change("@");
        named.catchUp();

        assertSeededAndEqual();
        assertThat(readSetting(STANDBY, "@", "index.hidden")).isEqualTo("true");
    }

    /** OpenSearch 3.2 cannot restore it. */
    @Test
    void aSortedIndexIsCopiedEvenIfEachRestoreFails() {
        create("@", ONE_SHARD + ", 'sort.field': 'price', 'sort.order': 'desc'");
        replication.catchUp();
        change("@");
        replication.catchUp();

        assertThat(readCopy("@")).isEqualTo(ledger.get("@"));
        assertThat(shop.snapshots(PRIMARY)).isEmpty();
    }

    @Test
    void manyIndicesWithOddNamesShareARepositoryAndNoSnapshotIsDiscarded() {
        for (String suffix : List.of("+1", "%2c", "&a=b", ";x", "é日本", "{a}", "$1", "..", "(1)", "[1]")) {
            create("@-" + suffix, ONE_SHARD);
        }
        replication.catchUp();

        assertSeededAndEqual();
        assertThat(replication.events).noneMatch(event -> event.contains("discarded"));
    }

    @Test
    void anIndexWithSegmentReplicationIsSeededAndKeepsIt() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch());
        create("@", ONE_SHARD + ", 'replication.type': 'SEGMENT'");

        assertSeedsAndFollows();
        assertThat(readSetting(STANDBY, "@", "index.replication.type")).isEqualTo("SEGMENT");
    }

    @Test
    void aFormerCopyDoesNotLowerTheVersionsOfItsOriginal() throws Exception {
        create("@", ONE_SHARD);
        replication.keepVersions(false);
        replication.catchUp();
        shop.call(PRIMARY, "PUT", "/@/_doc/1?routing=r1&version_type=external&version=7000", "{'price': 0}");
        replication.catchUp();
        replication.rewind();
        replication.keepVersions(true);
        replication.catchUp();

        assertThat(shop.get(PRIMARY, "/@/_doc/1?routing=r1").path("_version").asInt()).isEqualTo(7000);
    }

    @Test
    void theSnapshotOfAnIndexThatIsNoLongerSelectedIsDeletedOrNamed() throws Exception {
        create("@", ONE_SHARD);
        create("@-other", ONE_SHARD);
        try (var steps = new SeedSteps(shop, replication).begin()) {
            steps.advanceTo(Action.STORE_POSITIONS);
        }
        var narrower = replication.of("@-other");
        narrower.useRepository(true);
        narrower.limit = LIMIT;

        String warnings = narrower.catchUp().warnings().toString();
        assertThat(shop.snapshots(PRIMARY)).allMatch(warnings::contains);
    }

    @Test
    void anAliasWithTwoWriteIndicesHoldsNoOtherAliasBack() {
        create("@", ONE_SHARD);
        shop.call(PRIMARY, "PUT", "/@-other", "{'aliases': {'@-write': {'is_write_index': false}}}");
        shop.call(STANDBY, "PUT", "/@-other", "{'aliases': {'@-write': {'is_write_index': true}}}");
        shop.call(PRIMARY, "PUT", "/@/_alias/@-write", "{'is_write_index': true}");
        shop.call(PRIMARY, "PUT", "/@/_alias/@-live", "");
        var named = replication.of("@");
        named.start();
        named.awaitStatus(status -> !status.problems().isEmpty());

        await().atMost(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(shop.alias("@-live")).as(shop.log()).containsExactly("@"));
    }
}
