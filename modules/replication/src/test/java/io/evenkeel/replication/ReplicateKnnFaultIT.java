package io.evenkeel.replication;

import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.core.cluster.ClusterId;
import java.util.Random;
import io.evenkeel.elasticsearch.compare.IndexResult;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replicates vectors of OpenSearch's k-NN plugin. Since version 3, the plugin removes vectors from the stored
 * {@code _source}, and rebuilds them when a document is read. The plugin on Maven Central has only the engine Lucene.
 */
@Tag("long")
@Tag("knn")
final class ReplicateKnnFaultIT extends ShopFixture {

    private static final int DIMENSIONS = 384;

    @BeforeEach
    void replicateVectors() {
        shop.call(PRIMARY, "PUT", "/@",
                """
                        {'settings': {'knn': true, 'number_of_shards': 2, 'number_of_replicas': 0},
                         'mappings': {'properties': {'embedding': %1$s,
                           'parts': {'type': 'nested', 'properties': {'embedding': %1$s}}}}}""".formatted(
                        "{'type': 'knn_vector', 'dimension': %d, 'method': {'name': 'hnsw', 'engine': 'lucene'}}"
                                .formatted(DIMENSIONS)));
        write(PRIMARY, IntStream.range(0, 500), 0);
        replication.catchUp();
    }

    @Test
    void theStandbyFindsTheSameNeighborsAfterUpdatesAndDeletes() {
        write(PRIMARY, IntStream.range(0, 50), 1_000);
        shop.delete("@", IntStream.range(50, 100));
        shop.call(PRIMARY, "POST", "/@/_update/200", "{'doc': {'price': 2}}");

        replication.catchUp();

        replication.assertComparesEqual();
        shop.assertEqual("@");
        assertThat(nearest(STANDBY, 1_007)).isEqualTo("7");
        assertThat(nearest(STANDBY, 200)).isEqualTo("200");
        assertThat(nearest(STANDBY, 60)).isNotEqualTo("60");
    }

    @Test
    void aComparisonFindsAVectorThatDiffers() {
        write(STANDBY, IntStream.of(7), 1_000);
        shop.call(STANDBY, "POST", "/@/_refresh", "");

        assertThat(replication.compareDocuments()).isNotEmpty().noneMatch(IndexResult::foundEqual);
    }

    @Test
    void aCopyStoresItsVectorsIfItsSourceDoes() {
        shop.call(PRIMARY, "PUT", "/@-stored", """
                {'settings': {'knn': true, 'knn.derived_source.enabled': false}, 'mappings': {'properties':
                  {'v': {'type': 'knn_vector', 'dimension': 2, 'method': {'name': 'hnsw', 'engine': 'lucene'}}}}}""");
        shop.call(PRIMARY, "PUT", "/@-stored/_doc/1", "{'v': [3, 0.123456789012]}");

        assertThat(replication.catchUp().warnings()).isEmpty();

        shop.assertEqual("@-stored");
    }

    /** Writes documents whose vectors have the seed {@code id + shift}. */
    private void write(ClusterId cluster, IntStream ids, int shift) {
        shop.bulk(cluster, "@",
                ids.mapToObj(id -> "{'index': {'_id': '%d'}}\n{'embedding': %s, 'parts': [{'embedding': %s}, {}]}"
                        .formatted(id, vector(id + shift), vector(-id - 1))));
    }

    private String nearest(ClusterId cluster, int seed) {
        return shop
                .call(cluster, "POST", "/@/_search",
                        "{'query': {'knn': {'embedding': {'vector': %s, 'k': 100}}}}".formatted(vector(seed)))
                .at("/hits/hits/0/_id")
                .asText();
    }

    private static List<Double> vector(int seed) {
        return new Random(seed).doubles(DIMENSIONS, -1, 1).boxed().toList();
    }
}
