package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.rewind.WriteRecovery.Mode;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way back for data streams on OpenSearch. */
@Tag("long")
@Tag("logs")
final class RewindLogsFaultIT extends ShopFixture {

    private final Logs logs = new Logs(shop, "@");

    @BeforeEach
    void requireStreams() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch() && clusters.engine(STANDBY).isOpenSearch());
        logs.define(PRIMARY, 1, "'code': {'type': 'long'}");
    }

    private List<String> readUuids(ClusterId cluster) {
        return shop.get(cluster, "/_data_stream/@").findValuesAsText("index_uuid");
    }

    @Test
    void bothSidesHaveRolledOverAndNoLineIsLostInEitherDirection() throws Exception {
        logs.ship(PRIMARY, 100);
        replication.catchUp();
        logs.ship(PRIMARY, 12_000);
        for (int rollover = 0; rollover < 2; rollover++) {
            logs.rollOver(PRIMARY);
            logs.ship(PRIMARY, 20);
        }
        logs.ship(STANDBY, 30);
        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 30);
        var before = readUuids(PRIMARY);

        replication.rewind();

        logs.assertComplete(STANDBY);
        assertThat(replication.catchUp().retired()).isEmpty();
        logs.assertCompleteInBoth();
        assertThat(readUuids(PRIMARY)).as("nothing was copied from scratch").isEqualTo(before);
        assertThat(replication.recover(Mode.LIST)).isEmpty();

        logs.ship(STANDBY, 10);
        logs.ship(PRIMARY, 10);
        replication.rewind();
        replication.catchUp();
        logs.assertCompleteInBoth();
        assertThat(logs.generations(STANDBY)).containsExactly(1, 2, 3);
    }

    @Test
    void anEmptiedGenerationBecomesACopyWhenTheActiveClusterReachesIt() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        replication.rewind();
        replication.catchUp();

        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 10);
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void updatesAndDeletesAreSavedAndNothingIsOverwritten() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        var copied = new TreeMap<>(logs.ledger);
        logs.update(PRIMARY, 1, "changed");
        logs.delete(PRIMARY, 2);
        logs.update(PRIMARY, logs.ship(PRIMARY, 1).getFirst(), "changed");
        var wanted = new TreeMap<>(logs.ledger);
        logs.ledger.clear();
        logs.ledger.putAll(copied);
        logs.delete(STANDBY, 3);

        replication.rewind();
        replication.catchUp();

        logs.assertCompleteInBoth();
        assertThat(replication.judge(Mode.LIST)).extracting(WriteRecovery.Judged::state)
                .containsExactlyInAnyOrder(UnreplicatedWrite.State.PENDING, UnreplicatedWrite.State.PENDING,
                        UnreplicatedWrite.State.MISSING);
        replication.judge(Mode.CREATE);
        logs.ledger.clear();
        logs.ledger.putAll(wanted);
        logs.ledger.remove(3);
        logs.assertComplete(STANDBY);
    }

    @Test
    void aGenerationThatTheActiveClusterHasExpiredIsNotCreatedAgain() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        var late = new Logs(shop, "@");
        late.ship(PRIMARY, 3);
        late.rollOver(PRIMARY);
        late.ship(PRIMARY, 4);
        for (int rollover = 0; rollover < 2; rollover++) {
            logs.rollOver(STANDBY);
            logs.expire(STANDBY);
        }
        logs.ship(STANDBY, 10);

        replication.rewind();
        var kept = replication.catchUp().retired();

        logs.assertCompleteInBoth();
        assertThat(logs.generations(STANDBY)).containsExactly(3);
        assertThat(kept.stream().map(index -> shop.count(PRIMARY, index))).containsExactlyInAnyOrder(13, 4);
    }

    @Test
    void aGenerationThatTheOldClusterHasExpiredIsReportedAndNeedsNoFullCopy() throws Exception {
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/" + logs.indexOf(1), "");
        var before = readUuids(PRIMARY);

        replication.rewind();

        assertThat(replication.catchUp().warnings()).singleElement().asString().contains(logs.indexOf(1), "--resync");
        assertThat(readUuids(PRIMARY)).isEqualTo(before);
        replication.resync("@", Outcome.CAUGHT_UP);
        logs.assertCompleteInBoth();
    }

    @Test
    void aGenerationThatIsMissingInTheMiddleNeedsAConfirmedResync() throws Exception {
        for (int generation = 1; generation <= 2; generation++) {
            logs.ship(PRIMARY, 10);
            logs.rollOver(PRIMARY);
        }
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/" + logs.indexOf(2), "");

        replication.rewind(true);
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void aStreamThatWasNeverCopiedIsCreatedInTheActiveCluster() throws Exception {
        var other = new Logs(shop, "@-other");
        other.define(PRIMARY, 1, "");
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        other.ship(PRIMARY, 10);

        replication.rewind();
        replication.catchUp();

        other.assertCompleteInBoth();
    }

    @Test
    void aGenerationThatAPolicyHasMadeReadOnlyStillFollows() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.rollOver(PRIMARY);
        shop.call(PRIMARY, "PUT", "/" + logs.indexOf(1) + "/_block/write", "");
        logs.ship(STANDBY, 10);

        replication.rewind();
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void aGenerationThatBothSidesCreatedWithDifferentShardsAsksForAResync() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        logs.define(STANDBY, 2, "");
        logs.rollOver(STANDBY);

        replication.rewind();

        logs.assertComplete(STANDBY);
        assertThat(replication.assertFails(FailureCode.DEFINITION_CONFLICT).message()).contains("--resync");
    }
}
