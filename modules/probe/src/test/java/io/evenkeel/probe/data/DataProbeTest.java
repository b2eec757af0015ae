package io.evenkeel.probe.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataProbeTest {

    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final String SERVED = "{\"timed_out\":false,\"_shards\":{\"failed\":0}}";

    private final FakeElasticsearch node = new FakeElasticsearch();
    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 0);
    private final DataProbe probe =
            probeOf(new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, new ClusterId("standby"))
                    .with(List.of(new WriteQueue("orders", DecisionPolicy.MAX_LAG))));

    @AfterEach
    void close() {
        http.close();
        node.close();
    }

    private DataProbe probeOf(DecisionPolicy.Service service) {
        return new DataProbe(service,
                List.of(new DataProbe.Cluster(PRIMARY, http, ClusterIdentity.NEW, () -> List.of(node.url()))));
    }

    private IndexCheck check() {
        return probe.compare(Instant.EPOCH).checks().getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            textBlock = """
                    500 | {"error": {"type": "corrupt_index_exception", "reason": "checksum"}, "status": 500} | corrupt_index_exception
                    400 | {"error": {"type": "index_closed_exception", "reason": "closed"}, "status": 400}   | index_closed_exception
                    403 | {"error": {"type": "cluster_block_exception", "reason": "read"}, "status": 403}    | cluster_block_exception
                    200 | {"timed_out": false, "_shards": {"failed": 1}}                                     | incomplete
                    502 | <html>Bad Gateway</html>                                                           | 502
                    """)
    void eachKindOfFailedSearchIsReported(int status, String body, String reason) {
        node.orders(status, body);

        assertThat(check().unsearchable()).startsWith("orders: ").contains(reason);
    }

    @Test
    void anIndexIsMissingOnlyIfItHasExisted() {
        assertThat(check().unsearchable()).isNull();
        node.orders(200, SERVED);
        assertThat(check().unsearchable()).isNull();

        node.orders(404, "{\"error\":{\"type\":\"index_not_found_exception\"},\"status\":404}");

        assertThat(check().unsearchable()).isEqualTo("orders is missing");
    }

    @Test
    void theFirstDocumentsOfAReplicatedIndexAreDueOneMaxLagAfterTheyWereSeen() {
        var replicated = probeOf(new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, new ClusterId("standby"),
                DirectIndices.of(DirectIndex.replicated("orders", Duration.ofSeconds(30)))));

        assertThat(countDue(replicated, 0, 5)).as("documents of unknown age").isEqualTo(5);
        assertThat(countDue(replicated, 7, 0)).isZero();
        assertThat(countDue(replicated, 40, 5)).as("they may have been written a moment ago").isZero();
        assertThat(countDue(replicated, 69, 9)).isZero();
        assertThat(countDue(replicated, 70, 9)).isEqualTo(9);
    }

    private long countDue(DataProbe replicated, int second, int documents) {
        node.orders(200, """
                {"timed_out": false, "_shards": {"total": 1}, "hits": {"total": {"value": %d}}}"""
                .formatted(documents));
        return replicated.compare(Instant.ofEpochSecond(second)).sides().getFirst().index("orders").due().count();
    }

    private void block(String setting, String blocked, String other) {
        node.orders(200, SERVED)
                .indexSettings(
                        """
                                {"%s": {"settings": {"index.blocks.%s": "true"}}, "%s": {"settings": {"index.blocks.write": "false"}}}"""
                                .formatted(blocked, setting, other));
    }

    /** https://github.com/elastic/elasticsearch/issues/106599, https://github.com/elastic/curator/issues/360 */
    @ParameterizedTest
    @CsvSource({"orders-000001, orders-000002", ".ds-orders-2026.11.30-000001, .ds-orders-2026.12.30-000002",
            "shrink-x7kq-orders-000001, orders-000002", "orders-000001_shrunken, orders-000002",
            "partial-restored-.ds-orders-2026.01.01-000001, .ds-orders-2026.12.30-000002",
            "orders-30.11.2026, orders-01.12.2026", "orders-blue, orders-green"})
    void aBlockCountsOnlyOnTheIndexThatGetsTheWrites(String old, String written) {
        node.aliases(written.startsWith(".ds-") ? "{}" : """
                {"%s": {"aliases": {"orders": {}}}}""".formatted(written));

        block("write", old, written);
        assertThat(check().writeBlock()).isNull();

        block("write", written, old);
        assertThat(check().writeBlock()).isEqualTo(written + " has index.blocks.write");
    }

    @Test
    void aBlockCountsOnOneOfSeveralPlainIndices() {
        block("read_only", "shop-products", "shop-orders");

        assertThat(check().writeBlock()).isEqualTo("shop-products has index.blocks.read_only");
    }

    /** https://github.com/elastic/elasticsearch-py/issues/874 */
    @Test
    void aFullDiskCountsOnEveryIndex() {
        block("read_only_allow_delete", "orders-1", "orders-2");

        assertThat(check().writeBlock()).contains("full disk");
    }

    @Test
    void aBlockOfTheWholeClusterCounts() {
        node.clusterBlocks("""
                {"blocks": {"global": {"6": {"description": "cluster read-only (api)", "levels": ["write"]}}}}""");

        assertThat(check().writeBlock()).isEqualTo("cluster read-only (api)");
    }

    @Test
    void aPlainWriteBlockHidesNoOtherKindOfBlock() {
        block("write", "orders", "other");
        node.clusterBlocks("""
                {"blocks": {"global": {"6": {"description": "cluster read-only (api)", "levels": ["write"]}}}}""");
        assertThat(check().writeBlock()).isEqualTo("cluster read-only (api)");

        node.indexSettings("""
                {"shop-orders": {"settings": {"index.blocks.read_only": "true"}},
                 "shop-products": {"settings": {"index.blocks.write": "true"}}}""");
        assertThat(check().writeBlock()).isEqualTo("shop-orders has index.blocks.read_only");
    }

    @Test
    void anOldReadOnlyIndexDoesNotCountBesideABlockOfTheIndexThatGetsTheWrites() {
        node.orders(200, SERVED).aliases("""
                {"orders-000002": {"aliases": {"orders": {}}}}""").indexSettings("""
                {"orders-000001": {"settings": {"index.blocks.read_only": "true"}},
                 "orders-000002": {"settings": {"index.blocks.write": "true"}}}""");

        assertThat(check().writeBlock()).isEqualTo("orders-000002 has index.blocks.write");
    }

    @Test
    void aBlockThatCannotBeReadIsReportedAndBecomesUnknown() {
        block("write", "orders", "other");
        assertThat(probe.compare(Instant.EPOCH).problem()).isNull();

        node.indexSettings("<html>Bad Gateway</html>");
        assertThat(probe.compare(Instant.EPOCH).problem()).contains("the write blocks of orders cannot be read");
        assertThat(check().writeBlock()).isNotNull();
        assertThat(check().writeBlock()).isNull();
    }

    @Test
    void anIndexWhoseBlocksCannotBeReadDoesNotHideOtherBlocks() {
        node.orders(200, SERVED).indexSettings("<html>Bad Gateway</html>").clusterBlocks("""
                {"blocks": {"global": {"6": {"description": "cluster read-only (api)", "levels": ["write"]}}}}""");

        assertThat(check().writeBlock()).isEqualTo("cluster read-only (api)");
    }

    @Test
    void aBlockOutlastsABriefError() {
        block("write", "orders", "other");
        assertThat(check().writeBlock()).isNotNull();

        node.indexSettings("<html>Bad Gateway</html>");
        assertThat(check().writeBlock()).isNotNull();
        node.orders(429, "429 Too Many Requests /orders/_search");
        assertThat(check().writeBlock()).isNotNull();
    }
}
