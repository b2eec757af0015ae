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
import io.evenkeel.replication.testing.Operation.FailReads;
import io.evenkeel.replication.testing.Operation.Point;
import io.evenkeel.replication.testing.Operation.Repair;
import io.evenkeel.replication.testing.Operation.SetOpen;
import io.evenkeel.replication.testing.Operation.Stall;
import io.evenkeel.replication.testing.Operation.Write;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories that must block a failover, and those that must not. The alias begins on 2,000 documents. */
final class NameHistoriesTest {

    private static final String OLD = "@-old";
    private static final String NEW = "@-new";
    private static final int MAX_LAG = (int) ReplicationModel.MAX_LAG.toSeconds();

    private ReplicationModel model;

    @BeforeEach
    void start() {
        start(false);
    }

    private void start(boolean aliasesOnly) {
        model = new ReplicationModel(aliasesOnly);
        play(3 * MAX_LAG, new Create(OLD), new Write(OLD, 0, 2_000, 1), new Point(ALIAS, Set.of(OLD)));
    }

    private void play(int seconds, Operation... operations) {
        List.of(operations).forEach(model::apply);
        model.watch(Duration.ofSeconds(seconds));
    }

    private void buildNewIndexFasterThanReplication() {
        play(2, new Stall(NEW), new Create(NEW), new Write(NEW, 0, 2_000, 2));
    }

    private int searchAlias() {
        return model.clusters.searchStandby(ALIAS).documents().size();
    }

    /** The verdict must not change during the outage, also if the writer dies. */
    private DataVerdict killPrimary() throws ReplicationException {
        model.killPrimary();
        play(3 * MAX_LAG);
        var verdict = model.verdicts().get(Strictness.LEAVE_FAILED);
        model.restartWriter();
        play(3 * MAX_LAG);
        assertThat(model.verdicts().get(Strictness.LEAVE_FAILED).allowsMove()).isEqualTo(verdict.allowsMove());
        return verdict;
    }

    private void assertFailsOver() throws ReplicationException {
        assertThat(killPrimary()).isInstanceOf(DataVerdict.CaughtUp.class);
    }

    private void assertBlocked(String reason) throws ReplicationException {
        assertThat(killPrimary()).isInstanceOf(DataVerdict.Behind.class).asString().contains(reason);
    }

    static List<Operation> endsOfTheOldIndex() {
        return List.of(new Delete(OLD), new SetOpen(OLD, false), new DeleteAll(OLD));
    }

    @ParameterizedTest
    @MethodSource("endsOfTheOldIndex")
    void theOldCopyServesTheAliasUntilTheNewOneHasCaughtUp(Operation end) {
        buildNewIndexFasterThanReplication();
        play(5, new Point(ALIAS, Set.of()), end);
        assertThat(searchAlias()).isEqualTo(2_000);
        play(5, new Point(ALIAS, Set.of(NEW)));
        assertThat(searchAlias()).isEqualTo(2_000);
        assertThat(model.verdicts().get(Strictness.LEAVE_FAILED).allowsMove()).isTrue();

        play(4, new Repair());

        assertThat(model.clusters.searchStandby(ALIAS).documents()).hasSize(2_000).contains("0=2");
        assertThat(model.clusters.searchStandby(OLD).documents()).isEmpty();
    }

    @Test
    void anAliasThatDoesNotReturnKeepsItsCopyForMaxLag() {
        play(MAX_LAG, new Delete(OLD));
        assertThat(searchAlias()).isEqualTo(2_000);
        play(1);
        assertThat(model.clusters.standby).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDeletesOfAnAliasThatReturnsAreAsOldAsItsFirstChange(boolean movesFirst) throws ReplicationException {
        start(true);
        buildNewIndexFasterThanReplication();
        play(5, new Point(ALIAS, movesFirst ? Set.of(NEW) : Set.of()), new Delete(OLD));
        play(10, new Point(ALIAS, Set.of()));
        play(3, new Point(ALIAS, Set.of(NEW)));
        assertThat(model.verdicts().get(Strictness.FALLBACK).allowsMove()).isTrue();
        play(4);

        assertThat(model.clusters.searchStandby(ALIAS).documents()).contains("0=1");
        assertThat(model.verdicts().get(Strictness.FALLBACK).allowsMove()).isFalse();
        assertThat(killPrimary().allowsMove()).isTrue();
    }

    @Test
    void aReusedNameDoesNotWaitAndItsAliasBlocksUntilItIsBack() throws ReplicationException {
        start(true);
        play(4, new Stall(OLD), new Delete(OLD), new Create(OLD), new Write(OLD, 0, 2_000, 2),
                new Point(ALIAS, Set.of(OLD)));

        assertThat(model.clusters.standby.get(OLD).prices).isEmpty();
        assertBlocked("a search of standby/@.live finds 0 of 2,000 documents");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReloadThatHasNotArrivedBlocks(boolean restartsWriter) throws ReplicationException {
        play(2, new DeleteAll(OLD), new Write(OLD, 0, 31, 2));
        if (restartsWriter) {
            model.restartWriter();
        }
        play(5, new Stall(OLD), new Write(OLD, 31, 1_969, 2));

        assertBlocked("finds 31 of 2,000 documents");
    }

    @Test
    void anImportThatCannotBeReadBlocksOnceItIsOlderThanMaxLag() throws ReplicationException {
        play(MAX_LAG - 1, new FailReads(OLD), new Write(OLD, 2_000, 500, 2));
        assertThat(model.verdicts().values()).allMatch(DataVerdict::allowsMove);
        play(4);

        assertThat(model.verdicts().values()).noneMatch(DataVerdict::allowsMove);
        assertBlocked("finds 2,000 of 2,500 documents");
    }

    @Test
    void anAliasThatIsRemovedDuringTheOutageBlocksUntilItIsRepaired() throws ReplicationException {
        model.killPrimary();
        model.restartWriter();
        model.clusters.standby.get(OLD).aliases.clear();
        play(1);
        assertThat(model.verdicts().get(Strictness.LEAVE_FAILED).detail()).contains("@.live finds 0 of 2,000");

        model.clusters.standby.get(OLD).aliases.add(ALIAS);
        play(1);

        assertThat(model.verdicts().get(Strictness.LEAVE_FAILED).allowsMove()).isTrue();
    }

    @Test
    void aDailyIndexThatIsAFewSecondsOldFailsOver() throws ReplicationException {
        play(8, new Stall(NEW), new Create(NEW), new Write(NEW, 0, 5_000, 2));
        assertFailsOver();
    }

    @Test
    void aRolloverFailsOver() throws ReplicationException {
        model.clusters.primary.get(OLD).rolledOver.add(ALIAS);
        play(4, new Create(NEW), new Point(ALIAS, Set.of(NEW)));
        play(8, new Stall(NEW), new Write(NEW, 0, 1_500, 2));

        assertThat(searchAlias()).isZero();
        assertFailsOver();
    }

    @Test
    void aLongRebuildFailsOverIfClientsUseOnlyAliases() throws ReplicationException {
        start(true);
        buildNewIndexFasterThanReplication();
        play(3 * MAX_LAG);
        assertFailsOver();
    }

    @Test
    void aWorkQueueWithoutARecentBacklogFailsOver() throws ReplicationException {
        play(0, new Create(NEW));
        for (int round = 0; round < 10; round++) {
            play(MAX_LAG / 2, new Write(NEW, 0, 3_000, round));
            play(2, new DeleteAll(NEW));
        }
        play(8, new Stall(NEW), new Write(NEW, 0, 3_000, 10));
        assertFailsOver();
    }

    @Test
    void aClosedOldIndexFailsOver() throws ReplicationException {
        play(5, new Create(NEW), new Write(NEW, 0, 2_000, 2), new Point(ALIAS, Set.of(NEW)));
        play(3 * MAX_LAG, new SetOpen(OLD, false));

        assertThat(model.clusters.standby.get(OLD).isOpen).isFalse();
        assertFailsOver();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShardThatDiesFirstChangesNoVerdict(boolean isReloaded) throws ReplicationException {
        if (isReloaded) {
            play(2, new DeleteAll(OLD));
        }
        play(4, new Stall(OLD), new Write(OLD, 2_000, 1_000, 2));
        model.clusters.primary.get(OLD).isAssigned = false;
        play(3 * MAX_LAG);

        assertThat(killPrimary().allowsMove()).isEqualTo(!isReloaded);
    }

    @Test
    void aCopyThatIsAheadOfTheLastPollByADeleteLacksNothing() {
        play(1, new Stall(OLD), new Write(OLD, 0, 1, 2));
        model.clusters.standby.get(OLD).prices.clear();
        play(1);
        assertThat(model.verdicts().values()).as("the next poll may show the delete").allMatch(DataVerdict::allowsMove);
        play(3);
        assertThat(model.verdicts().values()).noneMatch(DataVerdict::allowsMove);
    }
}
