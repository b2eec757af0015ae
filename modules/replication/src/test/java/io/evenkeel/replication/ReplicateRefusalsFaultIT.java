package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static io.evenkeel.replication.rules.FailureCode.UNSUPPORTED_INDEX;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dry run predicts each refusal, and a copy that already exists continues. */
@Tag("long")
@Tag("replication")
@Tag("on-opensearch-3")
@Tag("on-mixed-engines")
final class ReplicateRefusalsFaultIT extends ShopFixture {

    private boolean isNewest(ClusterId cluster) {
        return clusters.engine(cluster) == Engine.ELASTICSEARCH_9;
    }

    private void assertPredicted(String reason) {
        var entry = replication.plan().indices().getFirst();
        assertThat(entry.action()).isEqualTo(Plan.Action.REFUSE);
        assertThat(requireNonNull(entry.failure()).message()).contains(reason);
        assertThat(replication.assertFails(UNSUPPORTED_INDEX)).isEqualTo(entry.failure());
    }

    private void assertNoCopy() {
        assertThat(shop.get(STANDBY, "/@").path("status").asInt()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"columnar", "logsdb_columnar"})
    void aColumnarIndexIsRefusedByName(String mode) {
        assumeTrue(isNewest(PRIMARY));
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'index.mode': '" + mode + "'}}");

        assertPredicted("index.mode: " + mode);
        assertNoCopy();
    }

    @ParameterizedTest
    @ValueSource(strings = {"standard", "lookup", "vectordb_document"})
    void anAcceptedModeIsCopied(String mode) {
        assumeTrue(isNewest(PRIMARY) && isNewest(STANDBY));
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'index.mode': '" + mode + "'}}");
        shop.write("@", IntStream.range(0, 10), 1);
        replication.catchUp();
        shop.change(PRIMARY, "1=2 2=");

        assertThat(replication.catchUp().warnings()).isEmpty();
        shop.assertEqual("@");
    }

    @Test
    void anAppendOnlyIndexIsRefused() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch());
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'index.append_only.enabled': true}}");

        assertPredicted("index.append_only.enabled");
        assertNoCopy();
    }

    @Test
    void anIndexIsRefusedOnlyIfNoCopyCanRouteAsItDoes() {
        shop.create("@", 3, "");
        shop.call(PRIMARY, "PUT", "/@-even", "{'settings': {'number_of_shards': 3, 'number_of_routing_shards': 3}}");
        shop.write("@", IntStream.range(0, 50), 1);
        shop.write("@-even", IntStream.range(0, 50), 1);
        String copied = "@";
        if (isNewest(STANDBY) && !isNewest(PRIMARY)) {
            assertPredicted("another shard");
            assertNoCopy();
            shop.call(PRIMARY, "DELETE", "/@", "");
            copied = "@-even";
        }
        assertThat(replication.plan().indices()).allMatch(entry -> entry.failure() == null);
        replication.catchUp();
        shop.delete(copied, IntStream.range(0, 20));

        replication.catchUp();

        shop.assertEqual(copied);
    }

    @Test
    void aShardWithDocumentsButNoSequenceNumbersIsNeverCaughtUp() throws IOException {
        shop.create("@", 1, "");
        replication.catchUp();
        shop.write("@", IntStream.range(0, 10), 1);
        assertThat(shop.count(PRIMARY, "@")).isEqualTo(10);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replaceAll("(\"(max_seq_no|global_checkpoint)\":)\\d+", "$1-1");

            assertPredicted("without sequence numbers");

            shop.call(STANDBY, "DELETE", "/@,evenkeel-replication", "");
            assertPredicted("without sequence numbers");
            assertNoCopy();
        }
    }

    @Test
    void anExistingCopyContinuesUnderANewRefusalAndIsNotResynced() throws IOException {
        shop.create("@", 1, "");
        replication.catchUp();
        shop.write("@", IntStream.range(0, 10), 1);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replace("\"provided_name\"", "\"store.type\":\"snapshot\",\"provided_name\"");

            assertThat(replication.plan().warnings()).singleElement().asString().contains("index.store.type: snapshot");
            assertThat(replication.resync("@", CAUGHT_UP).warnings()).containsAll(replication.plan().warnings());
            shop.assertEqual("@");

            shop.change(STANDBY, "1=2");
            replication.resync("@", INCOMPLETE);
            assertThat(shop.retired()).isEmpty();
        }
    }

    @Test
    void aDryRunPredictsARefusalOfAnIndexThatHasACopy() {
        shop.create("@", 1, "");
        replication.catchUp();
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'final_pipeline': '@'}");

        assertPredicted("final pipeline");
    }
}
