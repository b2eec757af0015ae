package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way back for ordinary indices with {@code mode: append}. */
@Tag("slow")
@Tag("on-opensearch-3")
@Tag("on-elasticsearch-8")
final class RewindAppendsFaultIT extends ShopFixture {

    private final Logs logs = new Logs(shop, "@-logs");

    @BeforeEach
    void append() {
        replication.append();
    }

    @Test
    void theLinesOfAnAliasThatOnlyTheOldClusterHasRolledOverAreCarriedOver() throws Exception {
        shop.create("@-logs-000001", 1, "'aliases': {'@-logs': {'is_write_index': true}}");
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        logs.ship(STANDBY, 10);

        replication.rewind();
        replication.catchUp();

        logs.assertCompleteInBoth();
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEmpty();
        logs.rollOver(STANDBY);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aDailyIndexIsCreatedOrMergedButAnExpiredOneIsNot() throws Exception {
        shop.create("@-logs-day1", 1, "");
        replication.catchUp();
        var all = new Logs(shop, "@-logs-day*");
        all.ship(PRIMARY, "@-logs-day3", 10);
        all.ship(STANDBY, "@-logs-day3", 10);
        all.ship(PRIMARY, "@-logs-day4", 10);
        logs.ship(PRIMARY, "@-logs-day2", 10);
        logs.ship(STANDBY, "@-logs-day2", 10);
        shop.call(STANDBY, "DELETE", "/@-logs-day2,@-logs-day1", "");

        replication.rewind();
        replication.catchUp();

        all.assertCompleteInBoth();
        assertThat(replication.judge(WriteRecovery.Mode.LIST)).singleElement()
                .matches(saved -> saved.write().concernsIndex());
    }
}
