package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rules.SeedRules.Action;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A snapshot can contain writes that the promotion of a replica rolls back. */
@Tag("long")
@Tag("seeding")
@Tag("on-opensearch-3")
final class SeedPromotionFaultIT {

    private final TwoClusters clusters = TwoClusters.shared();
    private final List<ElasticsearchNode> nodes = startSource();
    private final Shop shop = new Shop(nodes.getFirst().url(), clusters.url(STANDBY), clusters.processes());
    private final ShopReplication replication = new ShopReplication(shop);

    /** One master and two data nodes. The master keeps a paused node, but does not wait for it. */
    private List<ElasticsearchNode> startSource() {
        var settings = Map.of("path.repo", clusters.processes().directory().resolve("snapshots").toString(),
                "cluster.publish.timeout", "1s", "cluster.follower_lag.timeout", "10m",
                "cluster.fault_detection.follower_check.timeout", "60s");
        int master = FreePorts.find();
        return clusters.startAnother(Stream.of("m", "a", "b")
                .map(name -> new ElasticsearchNodeSpec(name, "promotion", "127.0.0.1", FreePorts.find(),
                        name.equals("m") ? master : FreePorts.find(), List.of(name.equals("m") ? "master" : "data"),
                        "a", Map.of(), List.of("127.0.0.1:" + master), List.of("m"),
                        ElasticsearchNodeSpec.DEFAULT_HEAP_MB, settings))
                .toList());
    }

    @AfterEach
    void stop() {
        shop.close();
        nodes.forEach(ElasticsearchNode::kill9);
    }

    private void awaitHealth(String condition) {
        await().atMost(Shop.LIMIT)
                .until(() -> !shop.get(PRIMARY, "/_cluster/health/@?timeout=1s&" + condition)
                        .path("timed_out")
                        .asBoolean(true));
    }

    @Test
    void aSnapshotFromBeforeAPromotionIsDiscardedAndALaterPromotionDoesNoHarm() throws Exception {
        shop.createRepositories();
        replication.useRepository(true);
        var ledger = new SeedLedger(shop);
        ledger.create(1, "'number_of_replicas': 1");
        awaitHealth("wait_for_status=green");
        ledger.write(PRIMARY, 0, 100);
        boolean isOnFirst = shop.get(PRIMARY, "/_cat/shards/@?format=json&s=prirep").at("/0/node").asText().equals("a");
        var first = nodes.get(isOnFirst ? 1 : 2);
        var second = nodes.get(isOnFirst ? 2 : 1);

        try (var steps = new SeedSteps(shop, replication).begin()) {
            steps.advanceTo(Action.UPLOAD);
            second.pause();
            writeWithoutAcknowledgment(first);
            steps.takeSnapshot();
            first.kill9();
            second.kill9();
            second.start();
            awaitHealth("wait_for_status=yellow&wait_for_nodes=2&wait_for_active_shards=1");
            ledger.assertHeldBy(PRIMARY);

            steps.advanceTo(Action.RESTORE);
            assertThat(steps.seed().attempts()).hasSize(2);
        }
        first.start();
        awaitHealth("wait_for_status=green");
        second.kill9();
        awaitHealth("wait_for_nodes=2&wait_for_active_shards=1");

        replication.catchUp();
        ledger.assertHeldBy(STANDBY);
        assertThat(shop.snapshots(PRIMARY)).isEmpty();
    }

    /** The primary applies an update, a create and a delete, and then waits for its paused replica. */
    private void writeWithoutAcknowledgment(ElasticsearchNode primary) {
        var _ = CompletableFuture
                .runAsync(() -> Indices.send(primary.url(), "POST", "/" + shop.name + "/_bulk", shop.expand("""
                        {'index': {'_id': '1'}}
                        {'price': -1}
                        {'index': {'_id': 'lost'}}
                        {'price': -1}
                        {'delete': {'_id': '2'}}
                        """)));
        await().atMost(Shop.LIMIT)
                .until(() -> Indices.send(primary.url(), "GET", "/" + shop.name + "/_doc/2?preference=_local", "")
                        .statusCode() == 404);
    }
}
