package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Rewinds the primary, and lets a test act between two steps. */
record SteppedRewind(Shop shop, ShopReplication replication) {

    /**
     * Returns whether the rewind has finished. Only then is the direction of the shop reversed.
     *
     * @param step the number of the abort check at which the action runs, from 1
     */
    boolean run(int step, ConcurrencyLimits.Work action) throws ClusterException, InterruptedException {
        try (var active = replication.connectAsSuperuser(STANDBY); var old = replication.connectAsSuperuser(PRIMARY)) {
            var clusters =
                    new Clusters(new ReplicatedCluster(active), new ReplicatedCluster(old), 4, InstantSource.system());
            var rewind = new Rewind(clusters, new ServiceId(shop.name), replication.selection(), _ -> {});
            var _ = rewind.plan(List.of(), Progress.NONE, () -> {});
            var steps = new AtomicInteger();
            try {
                rewind.run(Rewind.saving(Instant.now()), () -> {
                    if (steps.incrementAndGet() == step) {
                        action.run();
                    }
                });
            } catch (ClusterException _) {
                return false;
            }
        }
        shop.reverse();
        return true;
    }
}
