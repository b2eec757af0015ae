package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.LagTrial;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reported lag is a guarantee, also while documents keep changing. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateLagFaultIT extends ShopFixture {

    /** {@link ReplicateRandomFaultIT} runs the same trial for longer, with varying seeds and with promotions. */
    @Test
    void eachReportIsTrueWhateverHappensBetweenTwoRequests() throws IOException {
        shop.create("@", 2, "");
        var trial = new LagTrial(shop, Long.getLong("seed", 1));

        trial.runUntil(() -> trial.countCompleteTimes() >= 6);

        replication.catchUp();
        shop.assertEqual("@");
    }

    @Test
    void documentsThatChangeBeforeEachRefreshArrive() throws IOException {
        replication.createAndCatchUp(100);
        shop.write("@", IntStream.range(0, 100), 2);
        try (var proxy = new FaultyProxy(shop.source)) {
            var price = new AtomicInteger(2);
            shop.source = proxy.url();
            proxy.fault = (path, _) -> {
                if (path.contains("/_refresh")) {
                    shop.write("@", IntStream.range(0, 100), price.incrementAndGet());
                }
                return 0;
            };

            replication.catchUp();
        }

        assertThat(shop.documents(STANDBY, "@").values()).allMatch(document -> document.path("price").asInt() >= 2);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aDeleteIsNotCompleteWhileTheTargetHasTheOldVersionOfARecreatedDocument() throws IOException {
        replication.createAndCatchUp(10);
        shop.change(PRIMARY, "1=");
        try (var proxy = new FaultyProxy(shop.source)) {
            var isRecreated = new AtomicBoolean();
            shop.source = proxy.url();
            proxy.fault = (path, _) -> {
                if (path.contains("/_mget") && !isRecreated.getAndSet(true)) {
                    shop.change(PRIMARY, "1=2");
                }
                if (path.contains("/_refresh") && isRecreated.get()) {
                    // Longer than a poll, so that a premature report would end the run.
                    Thread.sleep(Duration.ofSeconds(2));
                }
                return 0;
            };

            replication.start();
            replication.awaitFollowing();

            assertThat(shop.changes(STANDBY, 10)).isEqualTo("1=2");
        }
    }
}
