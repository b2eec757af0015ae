package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.testing.ShopFixture;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A planned switch agrees with replication about whether a copy has caught up. */
@Tag("long")
@Tag("replication")
final class CatchUpFaultIT extends ShopFixture {

    private Optional<String> findMissing() throws ClusterException {
        try (var source = replication.connectAsSuperuser(PRIMARY);
                var target = replication.connectAsSuperuser(STANDBY)) {
            return new CatchUp(new Clusters(new ReplicatedCluster(source), new ReplicatedCluster(target), 1,
                    InstantSource.system()), new Selection(List.of(shop.name + "*"), Set.of())).findMissing();
        }
    }

    @Test
    void aCopyThatLacksAFieldOfItsSourceHasNotCaughtUp() throws ClusterException {
        replication.createAndCatchUp(2);
        assertThat(findMissing()).isEmpty();
        shop.call(STANDBY, "PUT", "/@/_mapping", "{'properties': {'code': {'type': 'text'}}}");
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'properties': {'code': {'type': 'long'}}}");
        replication.once(Outcome.INCOMPLETE);

        assertThat(findMissing()).isPresent();
    }

    @Test
    void aClosedIndexDelaysASwitchUnlessItIsClosedInTheSourceAndFullyCopied() throws ClusterException {
        replication.createAndCatchUp(2);
        shop.call(STANDBY, "POST", "/@/_close", "");
        assertThat(findMissing()).isPresent();

        shop.call(PRIMARY, "POST", "/@/_close", "");
        assertThat(findMissing()).isEmpty();

        shop.call(PRIMARY, "POST", "/@/_open?wait_for_active_shards=1", "");
        shop.change(PRIMARY, "1=2");
        shop.call(PRIMARY, "POST", "/@/_close", "");
        assertThat(findMissing()).isPresent();
    }

    @Test
    void aChangedPipelineDelaysASwitchOnlyIfAnIndexNamesIt() throws ClusterException {
        shop.putPipeline(PRIMARY, "@", "old");
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'default_pipeline': '@'}}");
        replication.catchUp();
        shop.putPipeline(PRIMARY, "@-of-requests", "new");
        assertThat(findMissing()).isEmpty();

        shop.putPipeline(PRIMARY, "@", "new");
        assertThat(findMissing()).isPresent();

        replication.catchUp();
        assertThat(findMissing()).isEmpty();
    }

    @Test
    void anAliasWithAReservedNameDoesNotDelayASwitch() throws ClusterException {
        shop.create("@", 1, "'aliases': {'.@': {}}");
        replication.catchUp();

        assertThat(findMissing()).isEmpty();
    }
}
