package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replication in situations from public reports on GitHub, most of them about other copy tools. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateReportsFaultIT extends ShopFixture {

    /** elasticsearch-dump/elasticsearch-dump#54 and #1005: ids and the names of indices were not escaped correctly. */
    @Test
    void oddIdsRoutingsAndIndexNamesArriveUnchanged() {
        String index = "@%3Bv%3D1%2B%26%C3%BC";
        var odd = List.of(" ", "a b", "a,b", "a+b", "%2F", "..", "*", "_all", "null", "007", "7", "-1", "AAAA", "?a#b",
                "\\\\", "\\n", "\\u0000", "\\u2028", "日本語", "😀", "x".repeat(512));
        var keys = odd.stream()
                .flatMap(text -> Stream.of("{'_id': '" + text + "'}",
                        "{'_id': 'r%d', 'routing': '%s'}".formatted(odd.indexOf(text), text)))
                .toList();
        shop.create(index, 3, "");

        writeUpdateAndDelete(index, keys);
    }

    /** elasticsearch-dump/elasticsearch-dump#928: deletes were sent without their routing. */
    @Test
    void deletesArriveInAnIndexWithRequiredAndPartitionedRouting() {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'number_of_shards': 4, 'number_of_routing_shards': 4, 'routing_partition_size': 2},
                 'mappings': {'_routing': {'required': true}}}""");
        var keys = IntStream.range(0, 60).mapToObj(id -> "{'_id': '%d', 'routing': 'r%d'}".formatted(id, id % 5));

        writeUpdateAndDelete("@", keys.toList());
    }

    private void writeUpdateAndDelete(String index, List<String> keys) {
        for (int price = 1; price <= 2; price++) {
            String document = "}\n{'price': " + price + "}";
            shop.bulk(PRIMARY, index, keys.stream().map(key -> "{'index': " + key + document));
            replicateAndCompare(index, keys.size());
        }
        shop.bulk(PRIMARY, index, keys.stream().skip(1).map(key -> "{'delete': " + key + "}"));
        replicateAndCompare(index, 1);
    }

    private void replicateAndCompare(String index, int documents) {
        replication.catchUp();
        var copies = shop.documents(STANDBY, index);
        assertThat(Shop.differences(shop.documents(PRIMARY, index), copies)).isEmpty();
        assertThat(copies).hasSize(documents);
    }

    /** elastic/elasticsearch#31976: two routings give an index two documents with the same id. */
    @Test
    void theSameIdUnderTwoRoutingsStaysTwoDocuments() {
        shop.create("@", 2, "");
        var routings = IntStream.range(0, 20)
                .mapToObj(number -> "r" + number)
                .collect(Collectors.partitioningBy(routing -> shop.get(PRIMARY, "/@/_search_shards?routing=" + routing)
                        .at("/shards/0/0/shard")
                        .asInt() == 0));
        var inFirstShard = routings.getOrDefault(true, List.of());
        String inSecondShard = routings.getOrDefault(false, List.of()).getFirst();
        shop.call(PRIMARY, "PUT", "/@/_doc/1?routing=" + inFirstShard.get(0), "{'price': 1}");
        shop.call(PRIMARY, "PUT", "/@/_doc/1?routing=" + inSecondShard, "{'price': 2}");
        replicateAndCompare("@", 2);

        shop.call(PRIMARY, "PUT", "/@/_doc/1?routing=" + inFirstShard.get(1), "{'price': 1}");
        shop.call(PRIMARY, "DELETE", "/@/_doc/1?routing=" + inSecondShard, "");

        replicateAndCompare("@", 1);
    }

    /** opensearch-project/OpenSearch#20073: a sorted index could not be restored. */
    @Test
    void aSortedIndexKeepsItsOrderAndItsOldCopyCanBeKept() {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'sort.field': ['price', 'name'], 'sort.order': ['desc', 'asc'], 'max_result_window': 500},
                 'mappings': {'properties': {'price': {'type': 'long'}, 'name': {'type': 'keyword'}}}}""");
        shop.bulk(PRIMARY, "@",
                IntStream.range(0, 2_000).mapToObj(id -> "{'index': {'_id': '%d'}}\n{'price': %1$d}".formatted(id)));
        replication.catchUp();
        shop.delete("@", IntStream.of(0, 700, 1_999));

        replication.catchUp();

        replication.assertComparesEqual();
        assertThat(shop.get(STANDBY, "/@/_settings").findPath("sort").path("order")).hasToString("[\"desc\",\"asc\"]");
        shop.call(PRIMARY, "DELETE", "/@", "");
        replication.once(INCOMPLETE);
        assertThat(shop.get(STANDBY, "/" + shop.retired().getFirst() + "/_count").path("count").asInt())
                .isEqualTo(1_997);
    }

    /** elasticsearch-dump/elasticsearch-dump#685: documents with external versions met version conflicts. */
    @Test
    void documentsWithExternalVersionsArrive() {
        String write = "{'index': {'_id': '%s', 'version': %d, 'version_type': 'external_gte'}}\n{'price': %d}";
        shop.bulk(PRIMARY, "@", Stream.of(write.formatted("same", 3, 1), write.formatted("zero", 0, 1),
                write.formatted("gone", 1_700_000_000_000L, 1)));
        replicateAndCompare("@", 3);

        shop.bulk(PRIMARY, "@", Stream.of(write.formatted("same", 3, 2), write.formatted("zero", Long.MAX_VALUE, 2),
                "{'delete': {'_id': 'gone', 'version': 1700000000001, 'version_type': 'external'}}"));

        replicateAndCompare("@", 2);
    }

    /** elastic/kibana#57656: a shrunk index could not be copied. Its documents also share sequence numbers. */
    @Test
    void aShrunkIndexArrivesWithEachDocument() {
        shop.create("@-1", 7, "");
        shop.write("@-1", IntStream.range(0, 6_000), 1);
        shop.call(PRIMARY, "PUT", "/@-1/_block/write", "");
        shop.call(PRIMARY, "POST", "/@-1/_shrink/@",
                "{'settings': {'index.number_of_shards': 1, 'index.number_of_replicas': 0, 'index.blocks.write': null}}");
        shop.call(PRIMARY, "GET", "/_cluster/health/@?wait_for_status=green", "");
        shop.call(PRIMARY, "DELETE", "/@-1", "");
        replicateAndCompare("@", 6_000);

        shop.delete("@", IntStream.range(0, 6_000).filter(id -> id % 100 == 0));
        shop.write("@", IntStream.of(1, 6_000), 2);

        replicateAndCompare("@", 5_941);
    }

    /** elasticsearch-dump/elasticsearch-dump#351: the copy lacked the higher limit for fields. */
    @Test
    void aHigherLimitForFieldsArrivesBeforeTheFields() {
        for (int fields : List.of(1_100, 1_300)) {
            shop.write("@", IntStream.of(1), 1);
            shop.call(PRIMARY, "PUT", "/@/_settings", "{'mapping.total_fields.limit': " + (fields + 1) + "}");
            shop.call(PRIMARY, "PUT", "/@/_doc/wide",
                    IntStream.range(0, fields)
                            .mapToObj(field -> "'f" + field + "': 1")
                            .collect(Collectors.joining(", ", "{", "}")));

            replicateAndCompare("@", 2);
        }
    }

    /** opensearch-project/cross-cluster-replication#1430: new fields and dynamic templates did not follow. */
    @Test
    void dynamicTemplatesFollowAndEachFieldKeepsItsType() {
        String templates = "{'dynamic_templates': [{'own': {'match': 'n_*', 'mapping': {'type': '%s'}}}]}";
        replication.createAndCatchUp(1);
        shop.call(PRIMARY, "PUT", "/@/_mapping", templates.formatted("keyword"));
        shop.call(PRIMARY, "PUT", "/@/_doc/1", "{'n_old': 'text'}");
        shop.call(PRIMARY, "PUT", "/@/_mapping", templates.formatted("long"));
        shop.call(PRIMARY, "PUT", "/@/_doc/2", "{'n_new': '2'}");
        replicateAndCompare("@", 3);
        assertThat(shop.get(STANDBY, "/@/_mapping")).isEqualTo(shop.get(PRIMARY, "/@/_mapping"));

        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'dynamic_templates': [], 'properties': {'unused': {'type': 'ip'}}}");
        replication.catchUp();

        assertThat(shop.get(STANDBY, "/@/_mapping")).isEqualTo(shop.get(PRIMARY, "/@/_mapping"));
    }

    /** opensearch-project/cross-cluster-replication#1579: after a rollover, an alias had two write indices. */
    @Test
    void theWriteIndexOfAnAliasFollowsARollover() {
        shop.create("@-000001", 1, "'aliases': {'@': {'is_write_index': true}}");
        shop.write("@", IntStream.of(1), 1);
        replication.of("@").catchUp();
        shop.call(PRIMARY, "POST", "/@/_rollover", "");
        shop.write("@", IntStream.of(2), 1);

        replication.of("@").catchUp();

        assertThat(shop.get(STANDBY, "/_alias/@")).hasSize(2).isEqualTo(shop.get(PRIMARY, "/_alias/@"));
        shop.assertEqual("@");
    }

    /** opensearch-project/cross-cluster-replication#490: a new filter of an alias did not follow. */
    @Test
    void aHiddenAliasFollowsWhenOnlyItsFilterChanges() {
        shop.write("@", IntStream.range(0, 3), 1);
        shop.write("@", IntStream.range(3, 5), 2);
        for (int price = 1; price <= 2; price++) {
            shop.call(PRIMARY, "POST", "/_aliases", """
                    {'actions': [{'add': {'index': '@', 'alias': '@.sale', 'is_hidden': true, 'search_routing': '1,2',
                                          'filter': {'term': {'price': %d}}}}]}""".formatted(price));

            replicateAndCompare("@.sale", 4 - price);

            assertThat(shop.get(STANDBY, "/@/_alias")).isEqualTo(shop.get(PRIMARY, "/@/_alias"));
        }
    }

    /** elastic/curator#1170: a reindex ended without an error, and the new index did not exist. */
    @Test
    void anEmptyIndexArrivesAndAnIndexCanBecomeEmptyAgain() {
        shop.create("@", 2, "'aliases': {'@.all': {}}");
        replicateAndCompare("@.all", 0);
        shop.write("@", IntStream.range(0, 2_500), 1);
        replicateAndCompare("@", 2_500);

        shop.delete("@", IntStream.range(0, 2_500));
        shop.call(PRIMARY, "POST", "/@/_forcemerge?max_num_segments=1", "");

        replicateAndCompare("@", 0);
    }

    /** elastic/elasticsearch#130834: a reindex must ask for the vectors that the engine leaves out of _source. */
    @Test
    void nestedSparseAndByteVectorsArrive() throws IOException {
        assumeFalse(clusters.engine(PRIMARY).isOpenSearch() || clusters.engine(STANDBY).isOpenSearch());
        shop.create("@", 1, """
                'mappings': {'properties': {'words': {'type': 'sparse_vector'},
                 'bytes': {'type': 'dense_vector', 'dims': 2, 'element_type': 'byte'},
                 'parts': {'type': 'nested', 'properties': {'v': {'type': 'dense_vector', 'dims': 2}}}}}""");
        shop.write("@", IntStream.of(0), 1);
        shop.call(PRIMARY, "PUT", "/@/_doc/1", """
                {'words': {'a': 0.123456, 'b': 7.7}, 'bytes': [-128, 127],
                 'parts': [{'v': [0.1, 0.7]}, {'n': 1}, {'v': [3, 4]}]}""");
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@/_update/1", "{'doc': {'price': 2}}");
        try (var proxy = new FaultyProxy(shop.target)) {
            var isLost = new AtomicBoolean();
            shop.target = proxy.url();
            // Without the answer, replication must recognize its own vectors in the target.
            proxy.fault = (path, forward) -> {
                if (path.contains("/_bulk") && !isLost.getAndSet(true)) {
                    forward.run();
                    return 504;
                }
                return 0;
            };

            replication.catchUp();

            replication.assertComparesEqual();
        }
        assertThat(shop.call(STANDBY, "POST", "/@/_count", """
                {'query': {'bool': {'filter': [{'exists': {'field': 'words'}}, {'exists': {'field': 'bytes'}},
                 {'nested': {'path': 'parts', 'query': {'exists': {'field': 'parts.v'}}}}]}}}""").path("count").asInt())
                .isOne();
    }

    /** elastic/curator#930: a remote cluster that took more than 10 s to answer ended the copy. */
    @Test
    void aSlowNetworkOnlyDelaysTheCopy() throws IOException {
        replication.createAndCatchUp(100);
        shop.write("@", IntStream.range(50, 150), 2);
        shop.delete("@", IntStream.of(1, 2));
        try (var source = new FaultyProxy(shop.source); var target = new FaultyProxy(shop.target)) {
            var hasStalled = new AtomicBoolean();
            shop.source = source.url();
            shop.target = target.url();
            source.fault = (path, _) -> {
                boolean stalls = path.contains("/_search") && !hasStalled.getAndSet(true);
                Thread.sleep(Duration.ofMillis(stalls ? 11_000 : 50));
                return 0;
            };
            target.fault = source.fault;

            replicateAndCompare("@", 148);

            assertThat(hasStalled).isTrue();
        }
    }
}
