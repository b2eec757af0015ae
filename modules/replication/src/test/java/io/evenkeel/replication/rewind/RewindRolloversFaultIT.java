package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where the rewind puts the lines of an index with {@code mode: append} that was never copied. */
@Tag("long")
@Tag("replication")
final class RewindRolloversFaultIT extends ShopFixture {

    private static final String WRITE_ALIAS = "'aliases': {'@-logs': {'is_write_index': true}}";

    private final Logs logs = new Logs(shop, "@-logs");

    @BeforeEach
    void append() {
        replication.append();
    }

    @Test
    void bothClustersHaveRolledOverOnDifferentDays() throws Exception {
        shop.create("@-logs-2027.01.01-000001", 1, WRITE_ALIAS);
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@-logs/_rollover/@-logs-2027.01.02-000002", "");
        logs.ship(PRIMARY, 10);
        shop.call(STANDBY, "POST", "/@-logs/_rollover/@-logs-2027.01.03-000002", "");
        shop.call(STANDBY, "POST", "/@-logs/_rollover/@-logs-2027.01.04-000003", "");
        logs.ship(STANDBY, 10);

        replication.rewind();
        logs.assertComplete(STANDBY);
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void anIndexThatTheAliasHasLeftDoesNotBreakTheNextRollover() throws Exception {
        shop.create("@-logs-000001", 1, "'aliases': {'@-logs': {}}");
        replication.catchUp();
        var all = new Logs(shop, "@-logs-0*");
        for (int rollover = 0; rollover < 2; rollover++) {
            logs.rollOver(PRIMARY);
            all.ship(PRIMARY, logs.name, 10);
        }

        replication.rewind();

        logs.rollOver(STANDBY);
        all.assertComplete(STANDBY);
    }

    @Test
    void aMonthIsNotTheNumberOfARollover() throws Exception {
        shop.create("@-logs-202701", 1, "'aliases': {'@-logs': {}}");
        replication.catchUp();
        shop.create("@-logs-202702", 1, "'aliases': {'@-logs': {}}");
        var february = new Logs(shop, "@-logs-202702");
        february.ship(PRIMARY, 10);

        replication.rewind();

        assertThat(shop.count(STANDBY, "@-logs-202701")).isZero();
        february.assertComplete(STANDBY);
    }

    @Test
    void aNewRolloverAliasIsCreatedWithItsIndices() throws Exception {
        shop.create("@-other", 1, "");
        replication.catchUp();
        shop.create("@-logs-000001", 1, WRITE_ALIAS);
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);

        replication.rewind();

        logs.ship(STANDBY, 10);
        logs.assertComplete(STANDBY);
        logs.rollOver(STANDBY);
    }

    @Test
    void aClosedIndexOfTheAliasDoesNotHoldUpTheRewind() throws Exception {
        replication.allowClose();
        shop.create("@-logs-000001", 1, WRITE_ALIAS);
        logs.rollOver(PRIMARY);
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/@-logs-000001/_close", "");
        replication.catchUp();
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);

        replication.rewind();

        assertThat(shop.count(STANDBY, "@-logs-000002")).isEqualTo(10);
    }

    @Test
    void aLineThatArrivesDuringTheRewindIsCarriedOverToo() throws Exception {
        shop.create("@-other", 1, "");
        replication.catchUp();
        logs.ship(PRIMARY, 10);

        if (!new SteppedRewind(shop, replication).run(1, () -> logs.ship(PRIMARY, 1))) {
            replication.rewind();
        }

        logs.assertComplete(STANDBY);
    }

    @Test
    void aRolloverBetweenTwoAttemptsDuplicatesNoLine() throws Exception {
        shop.create("@-logs-000001", 1, "'aliases': {'@-logs': {}}");
        replication.catchUp();
        var all = new Logs(shop, "@-logs-0*");
        logs.rollOver(PRIMARY);
        all.ship(PRIMARY, logs.name, 10);
        assertThat(new SteppedRewind(shop, replication).run(2, () -> {
            throw FailureCode.TRANSIENT.exception("aborted");
        })).isFalse();
        all.assertComplete(STANDBY);
        logs.rollOver(STANDBY);

        replication.rewind();
        replication.catchUp();

        all.assertCompleteInBoth();
    }
}
