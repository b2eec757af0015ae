package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.testing.ShopFixture;
import org.junit.jupiter.api.BeforeEach;

/** An index of three shards that is not copied yet, and a snapshot repository for each direction. */
abstract class SeedFixture extends ShopFixture {

    protected final SeedLedger ledger = new SeedLedger(shop);

    @BeforeEach
    void fillTheSource() {
        shop.createRepositories();
        replication.useRepository(true);
        fill();
    }

    protected void fill() {
        ledger.create(3, "'number_of_replicas': 0");
        ledger.write(PRIMARY, 0, 100);
    }

    protected SeedSteps begin() throws ClusterException {
        return new SeedSteps(shop, replication).begin();
    }

    /** Lets a new process catch up, and checks that the seed has left nothing behind but a copy that follows. */
    protected void assertEndsEqual() {
        assertThat(replication.catchUp().warnings()).isEmpty();
        ledger.assertHeldBy(STANDBY);
        assertNothingIsLeft();
        assertThat(shop.get(STANDBY, "/@/_settings").toString()).doesNotContain("evenkeel_seed", "\"write\"");
        ledger.change(PRIMARY);
        replication.catchUp();
        ledger.assertHeldBy(STANDBY);
    }

    protected void assertNothingIsLeft() {
        assertThat(shop.snapshots(PRIMARY)).noneMatch(name -> name.startsWith("evenkeel-"));
        assertThat(shop.get(STANDBY, "/evenkeel-replication/_source/seeds").toString()).doesNotContain(shop.name);
    }

    /** A restored index keeps the creation time of its source. */
    protected boolean isRestored() {
        return shop.get(PRIMARY, "/@/_settings")
                .findPath("creation_date")
                .equals(shop.get(STANDBY, "/@/_settings").findPath("creation_date"));
    }
}
