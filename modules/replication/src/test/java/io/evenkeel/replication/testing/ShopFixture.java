package io.evenkeel.replication.testing;

import io.evenkeel.elasticsearch.testing.TwoClusters;
import org.junit.jupiter.api.AutoClose;

/** Gives each test its own indices in the shared clusters. */
public abstract class ShopFixture {

    protected final TwoClusters clusters = TwoClusters.shared();

    @AutoClose
    protected final Shop shop = new Shop(clusters);

    protected final ShopReplication replication = new ShopReplication(shop);
}
