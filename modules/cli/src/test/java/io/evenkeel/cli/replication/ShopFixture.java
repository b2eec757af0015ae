package io.evenkeel.cli.replication;

import io.evenkeel.writer.testing.TwoClusters;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Gives each test class its own two clusters, and each test its own indices. */
abstract class ShopFixture {

    @AutoClose
    static TwoClusters clusters;

    @AutoClose
    final Shop shop = new Shop(clusters);

    @BeforeAll
    static void startClusters() throws IOException {
        clusters = Shop.startClusters();
    }
}
