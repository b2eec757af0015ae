package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static io.evenkeel.replication.ReplicationStatus.Outcome.WAITING;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One bad document, shard or index holds up nothing else, and large documents do not crash the source. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateIsolationFaultIT extends ShopFixture {

    private static final String UNINDEXED = "'mappings': {'enabled': false}";

    @Test
    void anUnreadableDocumentIsRejectedByIdAndOneWithALongKeyIsCopied() {
        shop.create("@", 1, UNINDEXED);
        shop.write("@", IntStream.range(0, 200), 1);
        // Not every engine accepts every one of these.
        int longKeys = shop.put("long", shop.expand("{'" + "k".repeat(60_000) + "': 1}").getBytes(UTF_8)) ? 1 : 0;
        var unreadable = Stream.of(UTF_16LE, UTF_16)
                .filter(charset -> shop.put(charset.name(), shop.expand("{'price': 1}").getBytes(charset)))
                .map(Charset::name)
                .toList();
        shop.write("@", IntStream.range(200, 400), 1);

        var progress = replication.once(INCOMPLETE).indices().getFirst().progress();

        assertThat(progress.examples()).hasSameSizeAs(unreadable).allMatch(example -> example.contains("UTF-16"));
        assertThat(shop.count(STANDBY, "@")).isEqualTo(400 + longKeys);
        assertThat(replication.compareDocuments().getFirst().differing()).isEqualTo(unreadable.size());
        unreadable.forEach(id -> shop.change(PRIMARY, id + "=1"));
        replication.catchUp();
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary", "standby"})
    void aLostShardHoldsUpNoOtherShard(String damaged) throws IOException {
        replication.createAndCatchUp(20);
        shop.assertEqual("@");
        var healthy = shop.get(PRIMARY, "/@/_search?size=20&preference=_shards:0").findValuesAsText("_id");
        // Without refreshes of its own, so that replication must refresh the healthy shard.
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'refresh_interval': -1}");
        shop.loseShard(new ClusterId(damaged), 1);
        shop.change(PRIMARY, healthy.get(0) + "=2 " + healthy.get(1) + "=");

        replication.start();

        // A request that waits for the lost shard would take at least 30 s.
        await().atMost(Duration.ofSeconds(29))
                .until(() -> shop.get(STANDBY, "/@/_doc/" + healthy.get(0)).at("/_source/price").asInt() == 2
                        && !shop.get(STANDBY, "/@/_doc/" + healthy.get(1)).path("found").asBoolean(true));
        replication.awaitIndex(index -> index.state() == IndexStatus.State.WAITING);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aWriteAliasFollowsARolloverAlthoughAnOldIndexIsClosed() {
        shop.create("@-000001", 1, "'aliases': {'@': {'is_write_index': true}}");
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@/_rollover", "");
        shop.call(PRIMARY, "POST", "/@-000001/_close", "");
        shop.write("@", IntStream.of(1), 1);

        replication.once(WAITING);

        assertThat(shop.get(STANDBY, "/@-000001/_alias").findPath("is_write_index").asText()).isEqualTo("false");
        assertThat(shop.get(STANDBY, "/@-000002/_alias").findPath("is_write_index").asText()).isEqualTo("true");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void anAliasThatCannotFollowIsReported() {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        replication.catchUp();
        shop.create("@-2", 1, "'mappings': {'_source': {'enabled': false}}");
        shop.call(PRIMARY, "POST", "/_aliases", """
                {'actions': [{'remove': {'index': '@-1', 'alias': '@.live'}},
                             {'add': {'index': '@-2', 'alias': '@.live'}}]}""");

        assertThat(replication.once(INCOMPLETE).problems()).singleElement()
                .asString()
                .contains(shop.name + ".live", shop.name + "-2");

        assertThat(shop.alias("@.live")).containsExactly("@-1");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void whereScriptsRunNoResponseExceedsABatchHoweverLargeDocumentsAreScattered() throws IOException {
        assumeTrue(TwoClusters.hasAllModules());
        String large = "{'index': {}}\n{'text': '" + "x".repeat(1_500_000) + "'}";
        shop.create("@", 1, UNINDEXED);
        for (int run = 0; run < 5; run++) {
            shop.write("@", IntStream.range(300 * run, 300 * run + 300), 1);
            shop.bulk(PRIMARY, "@", Stream.of(large, large, large));
        }
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();

            replication.catchUp();
            replication.assertComparesEqual();

            assertThat(proxy.largestResponse.get()).isBetween(1_500_000, 4 << 20);
        }
    }

    /** {@link ReplicateLargeFaultIT} has the same at full size. */
    @Test
    void noResponseContainsAWholeRunOfLargeDocuments() throws IOException {
        int bytes = 50_000;
        shop.create("@", 1, UNINDEXED);
        shop.write("@", IntStream.range(0, 4_000), 1);
        shop.bulk(PRIMARY, "@", IntStream.range(0, 300)
                .mapToObj(id -> "{'index': {'_id': 'large-%d'}}\n{'text': '%s'}".formatted(id, "x".repeat(bytes))));
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();

            replication.catchUp();
            replication.assertComparesEqual();

            assertThat(proxy.largestResponse.get()).isLessThan(250 * bytes);
        }
    }
}
