package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static io.evenkeel.replication.ReplicationStatus.Outcome.WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replication and each kind of write. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateDocumentsFaultIT extends ShopFixture {

    @Test
    @Tag("long")
    @Tag("replication")
    void aDocumentThatIsCreatedAgainWithVersionOneReplacesItsCopy() {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.gc_deletes': '0s'}");
        await().pollInterval(Duration.ofMillis(300)).until(() -> {
            if (shop.get(PRIMARY, "/@/_doc/5").path("found").asBoolean()) {
                shop.delete("@", IntStream.of(5));
                return false;
            }
            return shop.call(PRIMARY, "PUT", "/@/_doc/5", "{'price': 2}").path("_version").asInt() == 1;
        });

        replication.catchUp();

        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void manyDeletesArriveAlsoWithASmallResultWindowAndNoRefreshes() {
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'max_result_window': 200, 'refresh_interval': -1}}");
        shop.write("@", IntStream.range(0, 5_000), 1);
        replication.catchUp();
        shop.delete("@", IntStream.range(0, 5_000).filter(id -> id % 3 == 0));

        replication.catchUp();

        assertThat(shop.get(STANDBY, "/@/_count").path("count").asInt()).isEqualTo(3_333);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void vectorsArriveWithinRounding() {
        assumeFalse(clusters.engine(PRIMARY).isOpenSearch() || clusters.engine(STANDBY).isOpenSearch());
        replication.createAndCatchUp(1);
        shop.call(PRIMARY, "PUT", "/@/_mapping",
                "{'properties': {'v': {'type': 'dense_vector', 'dims': 3, 'similarity': 'cosine'}}}");
        shop.bulk(PRIMARY, "@", IntStream.range(1, 200)
                .mapToObj(id -> "{'index': {'_id': '%d'}}\n{'v': [0.123456789, %1$d.7, -3e-3]}".formatted(id)));

        replication.catchUp();

        replication.assertComparesEqual();
        assertThat(
                shop.call(STANDBY, "POST", "/@/_count", "{'query': {'exists': {'field': 'v'}}}").path("count").asInt())
                .isEqualTo(199);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void scriptsByQueryCallsAndJoinsArriveAndAPipelineRunsOnce() {
        assumeTrue(TwoClusters.hasAllModules());
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@-inner",
                "{'processors': [{'append': {'field': 'passes', 'value': 1}}]}");
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", "{'processors': [{'pipeline': {'name': '@-inner'}}]}");
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'number_of_shards': 2, 'default_pipeline': '@'},
                 'mappings': {'properties': {'family': {'type': 'join', 'relations': {'brand': 'item'}}}}}""");
        shop.write("@", IntStream.range(0, 100), 1);
        shop.call(PRIMARY, "PUT", "/@/_doc/b", "{'family': 'brand'}");
        shop.call(PRIMARY, "PUT", "/@/_doc/i?routing=b", "{'family': {'name': 'item', 'parent': 'b'}}");
        replication.catchUp();
        assertThat(shop.get(STANDBY, "/_ingest/pipeline/@*")).hasSize(2);
        shop.call(PRIMARY, "POST", "/@/_update/1?refresh=true", "{'script': 'ctx._source.price += 10'}");
        shop.call(PRIMARY, "POST", "/@/_update_by_query?refresh=true",
                "{'query': {'term': {'price': 1}}, 'script': 'ctx._source.sale = true'}");
        shop.call(PRIMARY, "POST", "/@/_delete_by_query", "{'query': {'ids': {'values': ['7', '8']}}}");

        replication.catchUp();

        shop.assertEqual("@");
        assertThat(shop.call(STANDBY, "POST", "/@/_count",
                "{'query': {'has_child': {'type': 'item', 'query': {'match_all': {}}}}}").path("count").asInt())
                .isOne();
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aRejectedDocumentIsReportedAndRetriedAndHidesNoDelete() {
        replication.createAndCatchUp(2_000);
        // The source may keep any value in a field that it does not index.
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'dynamic': false}");
        shop.call(STANDBY, "PUT", "/@/_mapping", "{'properties': {'size': {'type': 'long'}}}");
        shop.bulk(PRIMARY, "@",
                Stream.of("new", "5", "6").map(id -> "{'index': {'_id': '" + id + "'}}\n{'size': 'top secret'}"));
        shop.write("@", IntStream.of(2_000), 1);
        shop.delete("@", IntStream.of(7, 8, 9));

        var progress = replication.once(INCOMPLETE).indices().getFirst().progress();
        assertThat(progress.rejected()).isEqualTo(3);
        assertThat(progress.examples().toString()).contains("new", "size").doesNotContain("secret");

        assertThat(Shop.differences(shop.documents(PRIMARY, "@"), shop.documents(STANDBY, "@"))).hasSize(3);
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'properties': {'size': {'type': 'long'}}}");
        shop.delete("@", IntStream.of(5));
        shop.bulk(PRIMARY, "@", Stream.of("new", "6").map(id -> "{'index': {'_id': '" + id + "'}}\n{'size': 1}"));
        replication.catchUp();
        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aDocumentThatWasRejectedArrivesWhenTheTargetAcceptsIt() throws IOException {
        replication.createAndCatchUp(10);
        shop.write("@", IntStream.of(3), 2);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_bulk") ? 413 : 0;
            assertThat(replication.once(INCOMPLETE).indices().getFirst().progress().rejected()).isOne();
            proxy.fault = FaultyProxy.NONE;

            replication.catchUp();
        }

        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aBlockAndABusyTargetRejectNothing() throws IOException {
        replication.createAndCatchUp(10);
        shop.write("@", IntStream.range(0, 500), 2);
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': true}");
        var blocked = replication.once(WAITING).indices().getFirst();
        assertThat(blocked.failure().code()).isEqualTo(FailureCode.BLOCKED);
        assertThat(blocked.failure().message()).contains("cluster_block_exception");
        assertThat(blocked.progress().rejected()).isZero();
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': null}");

        try (var proxy = new FaultyProxy(shop.target)) {
            var bulks = new AtomicInteger();
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_bulk") && bulks.incrementAndGet() <= 4 ? 429 : 0;
            replication.catchUp();
        }

        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aByteOrderMarkCommentsAndAPercentSignInTheNameAreNoObstacle() {
        shop.call(PRIMARY, "PUT", "/@%2561/_doc/1", "\uFEFF{'price': 1}");
        shop.call(PRIMARY, "PUT", "/@%2561/_doc/2", "{'url': 'a://b\\\\' // it is 'one\n, /* 'two\n */ 'price': 2}");

        replication.catchUp();

        assertThat(shop.documents(STANDBY, "@%2561").values()).map(JsonNode::toString)
                .containsExactlyInAnyOrder(shop.expand("{'price':1}"), shop.expand("{'url':'a://b\\\\','price':2}"));
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void largeDocumentsAmongSmallOnesArrive() {
        shop.create("@", 1, "'mappings': {'enabled': false}");
        shop.write("@", IntStream.range(0, 3_000), 1);
        for (int id = 0; id < 4; id++) {
            shop.call(PRIMARY, "PUT", "/@/_doc/large-" + id, "{'text':\n'" + "x".repeat(2_500_000) + "'}");
        }

        replication.catchUp();

        assertThat(shop.get(STANDBY, "/@/_count").path("count").asInt()).isEqualTo(3_004);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void anIdleIndexCostsNoSearchAndNoRefresh() throws IOException {
        replication.createAndCatchUp(10);
        try (var source = new FaultyProxy(shop.source); var target = new FaultyProxy(shop.target)) {
            var paths = new ConcurrentLinkedQueue<String>();
            shop.source = source.url();
            shop.target = target.url();
            source.fault = (path, _) -> paths.add(path) ? 0 : 500;
            target.fault = source.fault;

            var process = replication.start();
            replication.awaitFollowing();
            await().atMost(Shop.LIMIT).until(() -> paths.stream().filter(path -> path.contains("_stats")).count() > 20);
            process.stop(Shop.LIMIT);

            // The check of the APIs runs only once, and reads no index. That of the user's view reads no document.
            // Elasticsearch rejects a request with search_pipeline, and runs no search for it.
            assertThat(paths).filteredOn(path -> !path.matches("/evenkeel-api-check/.*|/_pit|/_search/point_in_time"))
                    .filteredOn(path -> clusters.engine(PRIMARY).isOpenSearch() || !path.contains("search_pipeline"))
                    .filteredOn(path -> !path.contains("profile.shards.aggregations"))
                    .filteredOn(path -> path.matches(".*/_(search|refresh|pit|bulk).*"))
                    .as("a process looks for external versions once in each of the two shards")
                    .hasSize(2)
                    .allMatch(path -> path.contains("/_search"));
        }
    }
}
