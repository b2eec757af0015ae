package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.Seed;
import io.evenkeel.replication.rules.SeedRules;
import io.evenkeel.replication.rules.SeedRules.Action;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import java.time.InstantSource;

/** A process that seeds the index {@code @} from the primary, one step for each call of the test. */
final class SeedSteps implements AutoCloseable {

    private final Shop shop;
    private final ShopReplication replication;
    private final Clusters clusters;
    private final Seeder seeder;

    SeedSteps(Shop shop, ShopReplication replication) {
        this.shop = shop;
        this.replication = replication;
        clusters = new Clusters(new ReplicatedCluster(replication.connectToSource(), replication.ownSettings(PRIMARY)),
                new ReplicatedCluster(replication.connectToTarget(), replication.ownSettings(STANDBY)), 4,
                InstantSource.system());
        seeder = new Seeder(clusters, shop.name, replication.events::add);
    }

    /** Writes the registry entry and the seed, as a poll would. */
    SeedSteps begin() throws ClusterException {
        var catalog = clusters.source().state().readCatalog(shop.name);
        var link = FollowedIndex.to(replication.selection().patterns().getFirst(), catalog,
                catalog.indices().get(shop.name));
        clusters.store().update(registry -> registry.replaceLink(shop.name, null, link));
        seeder.begin(link, shop.repository(PRIMARY));
        return this;
    }

    Seed seed() throws ClusterException {
        return clusters.store().readSeeds().running().get(shop.name);
    }

    boolean step() throws ClusterException, InterruptedException {
        return seeder.step(true);
    }

    /** Takes steps until this one is next. Before the positions are stored, it waits for the restore to end. */
    SeedSteps advanceTo(Action wanted) throws ClusterException, InterruptedException {
        while (next() != wanted) {
            assertThat(step()).as("the seed reaches %s", wanted).isTrue();
        }
        if (wanted == Action.STORE_POSITIONS) {
            await().atMost(Shop.LIMIT)
                    .until(() -> clusters.target().state().readInactivePrimaries(shop.name).isEmpty());
        }
        return this;
    }

    private Action next() throws ClusterException {
        return SeedRules.next(seed(), clusters.store().readRegistry().links().get(shop.name),
                new SeedRestore(clusters, shop.name).readOccupant());
    }

    /** Starts the snapshot, and waits for its end without confirming it. */
    SeedSteps takeSnapshot() throws ClusterException, InterruptedException {
        advanceTo(Action.UPLOAD).step();
        String path = "/_snapshot/" + shop.repository(PRIMARY) + "/" + seed().snapshot();
        await().atMost(Shop.LIMIT).until(() -> shop.get(PRIMARY, path).findPath("state").asText().equals("SUCCESS"));
        return this;
    }

    /** Takes the remaining steps, and deletes the snapshots. */
    void finish() throws ClusterException, InterruptedException {
        seeder.run(() -> {});
        var warnings = new SeedCleanup(clusters, replication.selection(), replication.events::add)
                .deleteSnapshots(clusters.store().readSeeds());
        if (!warnings.isEmpty()) {
            throw ClusterException.Kind.UNAVAILABLE.exception(warnings.getFirst());
        }
    }

    @Override
    public void close() {
        clusters.source().client().close();
        clusters.target().client().close();
    }
}
