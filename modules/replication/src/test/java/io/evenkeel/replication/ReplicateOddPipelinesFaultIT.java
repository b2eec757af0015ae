package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.testing.ShopFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pipelines with unusual names, labels and histories. */
@Tag("long")
@Tag("replication")
@Tag("on-whole-opensearch")
final class ReplicateOddPipelinesFaultIT extends ShopFixture {

    private Iterable<String> list(ClusterId cluster) {
        return shop.get(cluster, "/_ingest/pipeline/@*").propertyStream().map(Map.Entry::getKey).toList();
    }

    @Test
    void aNameWithACommaDeletesNoOtherPipeline() {
        String odd = "@-own,a%20b%2Bc%25";
        shop.putPipeline(STANDBY, "@-own", "first");
        shop.putPipeline(PRIMARY, "@-own", "first");
        shop.putPipeline(PRIMARY, odd, "first");
        replication.createAndCatchUp(1);
        assertThat(list(STANDBY)).hasSize(2).hasSameElementsAs(list(PRIMARY));
        shop.call(PRIMARY, "DELETE", "/_ingest/pipeline/" + odd, "");

        replication.catchUp();

        assertThat(list(STANDBY)).containsExactly(shop.name + "-own");
    }

    @Test
    void aRewindKeepsWhatNeverReachedTheStandbyAndChangesNothingInIt() throws Exception {
        List.of("@-changed", "@-deleted").forEach(id -> shop.putPipeline(PRIMARY, id, "first"));
        replication.createAndCatchUp(1);
        List.of("@-changed", "@-new").forEach(id -> shop.putPipeline(PRIMARY, id, "unreplicated"));
        shop.call(STANDBY, "DELETE", "/_ingest/pipeline/@*", "");
        replication.rewind();

        replication.catchUp();

        assertThat(list(PRIMARY)).containsOnly(shop.name + "-changed", shop.name + "-new");
        assertThat(list(STANDBY)).isEmpty();
    }

    /** A user who starts from a built-in pipeline easily keeps its label. */
    @Test
    void aCopiedPipelineFollowsItsSourceAlthoughItIsLabeledAsManaged() {
        assumeFalse(clusters.engine(PRIMARY).isOpenSearch(), "its pipelines have no _meta");
        String pipeline = "{'_meta': {'managed': true}, 'processors': [{'set_security_user': {'field': '%s'}}]}";
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", pipeline.formatted("first"));
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'default_pipeline': '@'}}");
        replication.catchUp();
        shop.call(PRIMARY, "PUT", "/_ingest/pipeline/@", pipeline.formatted("second"));

        replication.catchUp();

        assertThat(shop.readPipeline(STANDBY, "@")).isEqualTo("second");
    }
}
