package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.Plan;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot copies what documents cannot, and documents copy what a snapshot cannot. */
@Tag("long")
@Tag("seeding")
final class SeedEnginesFaultIT {

    @TempDir
    private Path directory;

    private void run(Engine first, Engine second, BiConsumer<Shop, ShopReplication> test) throws IOException {
        try (var clusters = new TwoClusters(directory, Map.of(), first, second)) {
            clusters.awaitGreen();
            try (var shop = new Shop(clusters)) {
                shop.createRepositories();
                test.accept(shop, new ShopReplication(shop));
            }
        }
    }

    @Test
    void anIndexWithAnOlderRoutingIsSeededAndTheOlderClusterGetsDocuments() throws IOException {
        run(Engine.ELASTICSEARCH_8, Engine.ELASTICSEARCH_9, (shop, replication) -> {
            var ledger = new SeedLedger(shop);
            ledger.create(3, "'number_of_replicas': 0");
            ledger.write(PRIMARY, 0, 100);
            assertThat(replication.assertFails(FailureCode.UNSUPPORTED_INDEX).message())
                    .contains("--snapshot-repository");

            replication.useRepository(true);
            shop.register(STANDBY, PRIMARY, "'readonly': true, 'location': '@-elsewhere'");
            assertThat(replication.assertFails(FailureCode.UNSUPPORTED_INDEX).message()).contains("the same location");

            shop.register(STANDBY, PRIMARY, "'readonly': true");
            assertThat(replication.plan().indices()).singleElement().matches(Plan.Entry::usesSnapshot);
            replication.catchUp();
            ledger.change(PRIMARY);
            replication.catchUp();
            ledger.assertHeldBy(STANDBY);
            replication.assertComparesEqual();

            shop.call(PRIMARY, "DELETE", "/@", "");
            shop.call(STANDBY, "DELETE", "/evenkeel-replication", "");
            shop.reverse();
            assertThat(replication.plan().warnings()).anyMatch(warning -> warning.contains("is older"));
            replication.catchUp();
            ledger.assertHeldBy(PRIMARY);
        });
    }

    @Test
    void theOtherEngineGetsDocuments() throws IOException {
        run(Engine.ELASTICSEARCH_9, Engine.OPENSEARCH_3, (shop, replication) -> {
            var ledger = new SeedLedger(shop);
            ledger.create(3, "'number_of_replicas': 0");
            ledger.write(PRIMARY, 0, 100);
            replication.useRepository(true);

            assertThat(replication.plan().warnings()).anyMatch(warning -> warning.contains("each other's snapshots"));
            replication.catchUp();
            ledger.assertHeldBy(STANDBY);
            assertThat(shop.snapshots(PRIMARY)).isEmpty();
        });
    }
}
