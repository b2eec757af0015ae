package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With OpenSearch's segment replication, a replica shows a document later than its primary. */
@Tag("long")
@Tag("replication")
@Tag("on-opensearch-3")
final class ReplicateSegmentsFaultIT {

    private final TwoClusters clusters = TwoClusters.shared();

    private List<ElasticsearchNode> startTwoNodes() {
        int master = FreePorts.find();
        return clusters.startAnother(Stream.of("one", "two")
                .map(name -> new ElasticsearchNodeSpec(name, "segments", "127.0.0.1", FreePorts.find(),
                        name.equals("one") ? master : FreePorts.find(),
                        name.equals("one") ? List.of("master", "data", "ingest") : List.of("data"), name, Map.of(),
                        List.of("127.0.0.1:" + master), name.equals("one") ? List.of("one") : List.of(),
                        ElasticsearchNodeSpec.DEFAULT_HEAP_MB, Map.of()))
                .toList());
    }

    @Test
    void anIndexWhoseReplicaLagsIsNotTakenForEmpty() throws ClusterException {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch());
        var nodes = startTwoNodes();
        try (var shop = new Shop(clusters.url(PRIMARY), nodes.getFirst().url(), clusters.processes())) {
            var replication = new ShopReplication(shop);
            shop.create("@", 1, "");
            shop.call(STANDBY, "PUT", "/@?wait_for_active_shards=all",
                    "{'settings': {'replication.type': 'SEGMENT', 'refresh_interval': -1, 'number_of_replicas': 1}}");
            shop.call(STANDBY, "PUT", "/_cluster/settings",
                    "{'persistent': {'indices.replication.max_bytes_per_sec': '10b'}}");
            shop.bulk(STANDBY, "@", IntStream.range(0, 500).mapToObj("{'index': {}}\n{'price': %d}"::formatted));

            try (var client = replication.connectAsSuperuser(STANDBY)) {
                for (int attempt = 0; attempt < 20; attempt++) {
                    assertThat(new ReplicatedCluster(client).count(shop.name)).isEqualTo(500);
                }
            }
            replication.assertFails(FailureCode.TARGET_OCCUPIED);

            assertThat(shop.get(STANDBY, "/@/_count?preference=_replica").path("count").asInt(-1)).as("the replica")
                    .isZero();
        } finally {
            nodes.forEach(ElasticsearchNode::kill9);
        }
    }
}
