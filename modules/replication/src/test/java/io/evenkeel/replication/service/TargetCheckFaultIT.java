package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.ClusterException;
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

/** What the copies lack is counted in the target alone, whether or not replication is running. */
@Tag("long")
@Tag("replication")
@Tag("on-whole-opensearch")
final class TargetCheckFaultIT extends ShopFixture {

    /** The second check counts, because only it can see that no replication is at work. */
    private Optional<Flaw> check() throws ClusterException, InterruptedException {
        try (var client = replication.connectAsSuperuser(STANDBY)) {
            var target = new ReplicatedCluster(client);
            var check = new TargetCheck(new Clusters(target, target, 1, InstantSource.system()),
                    new Selection(List.of(shop.name + "*"), Set.of()));
            check.read();
            return check.read().get(shop.name).flaw();
        }
    }

    @Test
    void foreignDeletesAndOverwritesAreMissingButNewDocumentsAreNot() throws Exception {
        replication.createAndCatchUp(100);
        shop.change(STANDBY, "a=3 b=3 c=3");
        assertThat(check().map(Flaw::missing).orElse(0L)).isZero();

        shop.change(STANDBY, "1= 2= 3=3");
        assertThat(check()).contains(new Flaw(Cause.FOREIGN_WRITES, shop.name, 3, 100));
    }

    @Test
    void aClosedCopyKeepsItsHistoryButALostOrDeletedOneDoesNot() throws Exception {
        replication.createAndCatchUp(100);
        shop.call(STANDBY, "POST", "/@/_close?wait_for_active_shards=1", "");
        assertThat(check()).isEmpty();

        shop.call(STANDBY, "POST", "/@/_open?wait_for_active_shards=1", "");
        shop.loseShard(STANDBY, 0);
        assertThat(check()).contains(new Flaw(Cause.UNKNOWN, shop.name));

        shop.call(STANDBY, "DELETE", "/@", "");
        assertThat(check()).contains(new Flaw(Cause.DELETED, shop.name));
    }

    /** Case 244. */
    @Test
    void aCopyThatRejectsSearchesIsFlawedAtOnce() throws Exception {
        replication.createAndCatchUp(10);

        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.read': true}");
        assertThat(check()).contains(new Flaw(Cause.READ_BLOCKED, shop.name));

        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.read': null}");
        assertThat(check()).isEmpty();
    }
}
