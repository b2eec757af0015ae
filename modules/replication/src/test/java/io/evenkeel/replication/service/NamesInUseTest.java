package io.evenkeel.replication.service;

import static io.evenkeel.replication.testing.RandomOperations.ALIAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.testing.Operation;
import io.evenkeel.replication.testing.Operation.Create;
import io.evenkeel.replication.testing.Operation.Delete;
import io.evenkeel.replication.testing.Operation.DeleteAll;
import io.evenkeel.replication.testing.Operation.Point;
import io.evenkeel.replication.testing.Operation.Stall;
import io.evenkeel.replication.testing.Operation.Write;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary work on indices that stay in use must not look like a rebuild. The alias begins on 2,000 documents. */
final class NamesInUseTest {

    private static final String BLUE = "@-blue";
    private static final String GREEN = "@-green";
    private static final String OTHER_ALIAS = "@.other";
    private static final int MAX_LAG = (int) ReplicationModel.MAX_LAG.toSeconds();

    private final ReplicationModel model = new ReplicationModel(false);

    @BeforeEach
    void start() {
        play(MAX_LAG + 5, new Create(BLUE), new Write(BLUE, 0, 2_000, 1), new Point(ALIAS, Set.of(BLUE)));
    }

    private void play(int seconds, Operation... operations) {
        List.of(operations).forEach(model::apply);
        model.watch(Duration.ofSeconds(seconds));
    }

    private void delete(String name, int first, int count) {
        var index = model.clusters.primary.get(name);
        index.prices.keySet().removeIf(id -> id >= first && id < first + count);
        index.seqNo += count;
        index.deleteSeqNo = index.seqNo;
    }

    private int search(String name) {
        return model.clusters.searchStandby(name).documents().size();
    }

    private DataVerdict failover() {
        return model.verdicts().get(Strictness.LEAVE_FAILED);
    }

    @Test
    void anIndexThatKeepsLosingAliasesGetsItsDeletes() {
        for (int tenant = 0; tenant < 4; tenant++) {
            play(1, new Point("@.tenant-" + tenant, Set.of(BLUE)));
        }
        for (int tenant = 0; tenant < 4; tenant++) {
            delete(BLUE, tenant * 200, 200);
            play(MAX_LAG / 2, new Point("@.tenant-" + tenant, Set.of()));
            assertThat(model.verdicts().values()).allMatch(DataVerdict::allowsMove);
        }
        assertThat(search(BLUE)).isEqualTo(1_200);
    }

    @Test
    void anIndexThatLosesItsOnlyAliasGetsAFewDeletes() {
        delete(BLUE, 0, 5);
        play(3, new Point(ALIAS, Set.of()));
        assertThat(search(BLUE)).isEqualTo(1_995);
    }

    @Test
    void aRenamedAliasDoesNotWaitForTheOldOne() {
        delete(BLUE, 0, 5);
        play(3, new Point(ALIAS, Set.of()), new Point(OTHER_ALIAS, Set.of(BLUE)));
        assertThat(search(OTHER_ALIAS)).isEqualTo(1_995);
    }

    @Test
    void twoIndicesThatExchangeTheirAliasesDoNotWaitForEachOther() {
        play(4, new Create(GREEN), new Write(GREEN, 0, 1_990, 2), new Point(OTHER_ALIAS, Set.of(GREEN)));
        delete(GREEN, 0, 5);
        play(1, new Point(ALIAS, Set.of(GREEN)), new Point(OTHER_ALIAS, Set.of(BLUE)), new DeleteAll(BLUE));
        assertThat(search(ALIAS)).isEqualTo(2_000);
        play(4);
        assertThat(search(ALIAS)).isEqualTo(1_985);
        assertThat(model.clusters.standby.get(BLUE).aliases).containsExactly(OTHER_ALIAS);
    }

    @Test
    void aSlowPurgeDoesNotDrainTheCopyThatAnAliasStillNeeds() {
        play(2, new Point(OTHER_ALIAS, Set.of(BLUE)));
        play(1, new Stall(GREEN), new Create(GREEN), new Write(GREEN, 0, 2_000, 2), new Point(ALIAS, Set.of(GREEN)));
        for (int second = 0; second < 10; second++) {
            delete(BLUE, second * 20, 20);
            play(1);
        }
        assertThat(search(ALIAS)).isGreaterThanOrEqualTo(1_900);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPrimaryThatDiesDuringAPurgeFailsOver(boolean losesShardFirst) throws ReplicationException {
        model.clusters.standby.get(BLUE).prices.keySet().removeIf(id -> id < 300);
        if (losesShardFirst) {
            model.clusters.primary.get(BLUE).isAssigned = false;
            play(5);
        }
        model.killPrimary();
        play(MAX_LAG);
        assertThat(failover()).isInstanceOf(DataVerdict.CaughtUp.class);
        model.restartWriter();
        play(MAX_LAG);
        assertThat(failover()).isInstanceOf(DataVerdict.CaughtUp.class);
    }

    @Test
    void aCopyThatIsEmptiedAfterTheLastPollBlocks() {
        model.clusters.standby.get(BLUE).prices.keySet().removeIf(id -> id >= 31);
        model.killPrimary();
        play(MAX_LAG);
        assertThat(failover().detail()).contains("finds 31 of 2,000");
    }

    @Test
    void anAliasWithAnIndexThatThisWriterNeverCountedFollowsItsRetention() throws ReplicationException {
        play(MAX_LAG + 5, new Create(GREEN), new Write(GREEN, 0, 500, 2), new Create("@-red"),
                new Write("@-red", 0, 300, 3), new Point(ALIAS, Set.of(BLUE, GREEN, "@-red")));
        model.clusters.primary.get("@-red").isAssigned = false;
        model.restartWriter();
        play(3);
        play(5, new Delete(GREEN));
        model.killPrimary();
        play(MAX_LAG);
        assertThat(failover()).isInstanceOf(DataVerdict.CaughtUp.class);
    }
}
