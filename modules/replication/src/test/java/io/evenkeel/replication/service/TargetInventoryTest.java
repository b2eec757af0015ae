package io.evenkeel.replication.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Claims;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.seed.SeedProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One index {@code shop} with one shard. Times are seconds. */
final class TargetInventoryTest {
    private static final IndexMetadata OPEN = index("source", true);
    private static final IndexMetadata CLOSED = index("source", false);

    private static final ReplicationReport NO_REPORT =
            ReplicationReport.waiting(Instant.EPOCH, ReplicationReading.State.COPYING, "");

    private String entry = "shop*";
    private TargetInventory inventory = inventory(NO_REPORT);
    private Registry registry = Registry.EMPTY;
    private ReplicatedData data;

    private TargetInventory inventory(ReplicationReport earlier) {
        return new TargetInventory(List.of(DirectIndex.replicated(entry, DecisionPolicy.MAX_LAG)), earlier,
                Pace.DEFAULT);
    }

    private static Instant at(int second) {
        return Instant.EPOCH.plusSeconds(second);
    }

    private static IndexMetadata index(String uuid, boolean isOpen) {
        return new IndexMetadata("shop", uuid, Instant.EPOCH, 1, 1, isOpen, false, false, false, List.of(1L), 1,
                Set.of("live"), Set.of());
    }

    private static SourceView.Index source(IndexMetadata index, long maxSeqNo) {
        return new SourceView.Index("shop*", index, Map.of(0, new ShardStats("node", "history", maxSeqNo, maxSeqNo, 1)),
                index.isOpen() ? Set.of() : Set.of(0), null, Set.of(), null);
    }

    private static SourceView.Index withoutShard(boolean isUnassigned) {
        return new SourceView.Index("shop*", OPEN, Map.of(), isUnassigned ? Set.of(0) : Set.of(), null, Set.of(), null);
    }

    private static Position position(long copiedUpTo) {
        return new Position(Position.Source.at("history", 1, copiedUpTo),
                new Position.Target("copy", 0, 0, Claims.NONE), Map.of(), List.of(), null, null, null);
    }

    private static TargetCheck.Copy copy(IndexMetadata index, Position position) {
        var link = FollowedIndex.to("shop*", new Catalog("cluster", "state", 1, Map.of()), OPEN).withCopy(index);
        return new TargetCheck.Copy(link, index, Map.of(0, position), Optional.empty());
    }

    private static TargetCheck.Copy copy(long copiedUpTo) {
        return copy(index("copy", true), position(copiedUpTo));
    }

    private static Catalog catalog(Stream<IndexMetadata> indices) {
        return new Catalog("cluster", "state", 1,
                indices.collect(Collectors.toMap(IndexMetadata::name, index -> index)));
    }

    /** @param unselected further indices of the source */
    private void poll(int second, SourceView.Index source, TargetCheck.@Nullable Copy copy,
            IndexMetadata... unselected) {
        var rules = new IndexRules(new Selection(List.of(entry), Set.of()),
                catalog(Stream.concat(Stream.of(source.metadata()), Stream.of(unselected))),
                catalog(Stream.ofNullable(copy).map(TargetCheck.Copy::index)), registry);
        data = inventory.update(new SourceView(at(second), Map.of("shop", source), rules),
                copy == null ? Map.of() : Map.of("shop", copy), at(second));
    }

    private long lagAt(int second) {
        return data.lags()
                .stream()
                .mapToLong(lag -> new Gaps(lag.activity().pauses()).between(lag.writesAsOf(), at(second)).toSeconds())
                .max()
                .orElseThrow();
    }

    private void restart() {
        restartWith(entry);
    }

    private void restartWith(String nextEntry) {
        var report = inventory.complete(NO_REPORT.with(data), List.of());
        entry = nextEntry;
        inventory = inventory(report);
    }

    @Test
    void aCopyIsInItsInitialSyncUntilItHasCaughtUpOnceAlsoAfterARestartOrAResync() {
        poll(1, source(OPEN, 9), copy(-1));
        restart();
        poll(2, source(OPEN, 9), copy(-1));
        assertThat(data.flaws()).containsExactly(new Flaw(Cause.INITIAL_SYNC, "shop"));

        poll(3, source(OPEN, 9), copy(9));
        assertThat(data.flaws()).isEmpty();

        poll(4, source(OPEN, 9), copy(index("another copy", true), position(-1)));
        assertThat(data.flaws()).containsExactly(new Flaw(Cause.INITIAL_SYNC, "shop"));
    }

    @Test
    void aNewlySelectedIndexLagsSinceItWasCreated() {
        inventory.update(new SourceView(at(5), Map.of(), new IndexRules(new Selection(List.of(entry), Set.of()),
                catalog(Stream.of()), catalog(Stream.of()), registry)), Map.of(), at(5));
        poll(6, source(OPEN, 9), null);

        assertThat(data.flaws()).isEmpty();
        assertThat(lagAt(9)).isEqualTo(9);
    }

    @Test
    void aCopyThatIsRetiredRightAfterAPollIsNoResync() {
        poll(1, source(OPEN, 9), copy(9));
        poll(1, source(OPEN, 9), null);

        assertThat(data.flaws()).isEmpty();
    }

    @Test
    void aStoppedIndexLagsOnlyOnceItsSourceIsWritten() {
        var stopped = copy(index("copy", true), position(9).stop(FailureCode.FOREIGN_WRITE.because("written")));
        poll(600, source(OPEN, 9), stopped);
        assertThat(lagAt(600)).isZero();

        poll(700, source(OPEN, 10), stopped);
        assertThat(lagAt(700)).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"true, 10", "false, 210"})
    void aShardTakesNoWritesOnlyIfTheSourceReportsItUnassigned(boolean isUnassigned, long lag) {
        poll(0, source(OPEN, 9), copy(9));
        IntStream.rangeClosed(10, 210).forEach(second -> poll(second, withoutShard(isUnassigned), copy(9)));

        assertThat(lagAt(210)).isEqualTo(lag);
    }

    @Test
    void aNewWriterKeepsThePausesOfTheLastOneButTheTimeBetweenThemCounts() {
        poll(0, source(OPEN, 9), copy(9));
        IntStream.rangeClosed(1, 200).forEach(second -> poll(second, withoutShard(true), copy(9)));
        restart();
        IntStream.rangeClosed(220, 400).forEach(second -> poll(second, withoutShard(true), copy(9)));

        assertThat(lagAt(400)).isEqualTo(21);
    }

    @Test
    void aClosedIndexKeepsTheLagThatItHadAndIsCompleteOnlyWithoutOne() {
        poll(0, source(OPEN, 9), copy(9));
        IntStream.rangeClosed(30, 300).forEach(second -> poll(second, source(CLOSED, 10), copy(9)));
        assertThat(lagAt(300)).isEqualTo(30);
        assertThat(inventory.closedAndComplete()).isEmpty();

        poll(301, source(CLOSED, 10), copy(10));
        assertThat(data.lags()).containsExactly(Lag.completeAsOf("shop*", at(301)).of("shop*", "shop", true));
        assertThat(inventory.closedAndComplete()).containsExactly("shop");
    }

    @Test
    void aClosedCopyIsMissingOnlyWhileItsSourceIsOpen() {
        var closed = copy(index("copy", false), position(9));
        poll(1, source(CLOSED, 9), closed);
        assertThat(data.flaws()).isEmpty();

        poll(2, source(OPEN, 9), closed);
        assertThat(data.flaws()).containsExactly(new Flaw(Cause.CLOSED, "shop"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefusedIndexIsMissingUnlessItWasEmptyWhenItCouldLastBeRead(boolean isEmpty) {
        poll(1, new SourceView.Index("shop*", OPEN, source(OPEN, 9).stats(), Set.of(),
                isEmpty ? SourceView.Content.EMPTY : SourceView.Content.DOCUMENTS, Set.of(), null), null);
        poll(2, new SourceView.Index("shop*", OPEN, Map.of(), Set.of(), SourceView.Content.UNKNOWN, Set.of(), null),
                null);

        assertThat(data.flaws()).isEqualTo(isEmpty ? List.of() : List.of(new Flaw(Cause.NOT_COPIED, "shop")));
    }

    @ParameterizedTest
    @CsvSource({"EMPTY, 0", "DOCUMENTS, 10"})
    void anIndexWithoutACopyLacksNoWritesIfAllOfItsDocumentsAreDeleted(SourceView.Content content, long uncopied) {
        poll(1, new SourceView.Index("shop*", OPEN, source(OPEN, 9).stats(), Set.of(), content, Set.of(), null), null);

        assertThat(data.indices().worst()).extracting(CopiedIndices.Index::uncopied).containsExactly(uncopied);
    }

    @Test
    void aWriterThatCannotReachTheSourceDoesNotCountWritesThatWereCopiedAfterTheLastReport() {
        poll(1, source(OPEN, 9), copy(9));
        poll(2, source(OPEN, 49), copy(9));
        restart();
        var caughtUp = copy(index("copy", true), position(49).with(new Position.Target("copy", 0, 40, Claims.NONE)));

        var afterRestart = inventory.update(null, Map.of("shop", caughtUp), at(60));

        assertThat(afterRestart.indices().worst()).extracting(CopiedIndices.Index::uncopied).containsExactly(0L);
    }

    @Test
    void aWriterThatCannotReachTheSourceKeepsTheLagsAndStillReportsDamage() {
        poll(1, source(OPEN, 9), copy(9));
        restart();
        var lost = new Flaw(Cause.FOREIGN_WRITES, "shop", 5, 10);

        data = inventory.update(null,
                Map.of("shop", new TargetCheck.Copy(copy(9).link(), copy(9).index(), Map.of(), Optional.of(lost))),
                at(60));

        assertThat(data).isEqualTo(new ReplicatedData(at(60),
                List.of(Lag.completeAsOf("shop*", at(1)).of("shop*", "shop", true)), List.of(lost), null));
    }

    @Test
    void theListOfIndicesHasTheLagOfACopyOnceItHasCaughtUpAndOutlivesTheWriter() {
        poll(1, source(OPEN, 9), copy(4));
        assertThat(data.indices().worst())
                .containsExactly(new CopiedIndices.Index("shop", 0, 5, null, Cause.INITIAL_SYNC));

        poll(2, source(OPEN, 9), copy(9));
        poll(3, source(OPEN, 12), copy(9));
        var behind = new CopiedIndices(List.of(new CopiedIndices.Index("shop", 0, 3, at(2), null)), 1, null);
        assertThat(data.indices()).isEqualTo(behind);

        restart();
        assertThat(inventory.update(null, Map.of("shop", copy(9)), at(60)).indices()).isEqualTo(behind);
    }

    @Test
    void aSmallIndexThatLacksTooMuchIsNotHiddenByLargeOnesThatLackMore() {
        var small = new Flaw(Cause.REJECTED, "small", 5, 10);
        var large =
                IntStream.range(0, 100).mapToObj(number -> new Flaw(Cause.REJECTED, "large-" + number, 500, 1_000_000));

        assertThat(ReportLimits.findWorst(Stream.concat(large, Stream.of(small)))).hasSize(5).contains(small);
    }

    @Test
    void anIndexThatWasRefusedIsInItsInitialSyncAlsoIfTheWriterWasRestartedForTheFix() {
        poll(1, new SourceView.Index("shop*", OPEN, source(OPEN, 999).stats(), Set.of(), SourceView.Content.DOCUMENTS,
                Set.of(), null), null);
        restart();

        poll(10, source(OPEN, 999), copy(499));

        assertThat(data.flaws()).containsExactly(new Flaw(Cause.INITIAL_SYNC, "shop"));
    }

    @Test
    void aWriterThatCannotReachTheSourceNoticesThatACopyWasClosed() {
        poll(1, source(OPEN, 9), copy(9));
        restart();

        data = inventory.update(null, Map.of("shop", copy(index("copy", false), position(9))), at(60));

        assertThat(data.flaws()).containsExactly(new Flaw(Cause.CLOSED, "shop"));
    }

    @Test
    void aWriterThatCannotReachTheSourceKnowsWhichIndicesWereClosedThere() {
        var closed = copy(index("copy", false), position(9));
        poll(1, source(CLOSED, 9), closed);
        restart();

        assertThat(inventory.update(null, Map.of("shop", closed), at(60)).flaws()).isEmpty();
    }

    @Test
    void aRestartOfTheWriterIsNoProgressOfAnInitialSync() {
        var stuck = copy(index("copy", true), new Position(new Position.Source("history", 1, 499, 499, -1, -1),
                position(0).target(), Map.of(), List.of(), null, null, null));
        poll(0, source(OPEN, 999), copy(-1));
        poll(1, source(OPEN, 999), stuck);
        restart();

        poll(3_600, source(OPEN, 999), stuck);

        assertThat(data.progressAt()).isEqualTo(at(1));
    }

    @Test
    void theBytesOfASeedAreProgressOfAnInitialSync() {
        for (int second = 0; second < 5; second++) {
            var seed = new SeedProgress("seeds", "evenkeel-seed-1", false, Math.min(second, 2), 9, 999);
            inventory.noteSeeds(List.of(new IndexStatus("shop", IndexStatus.State.SYNCING,
                    new IndexStatus.Progress(0, 0, 0, List.of(), 0, List.of(), false), null, List.of(), seed, null)),
                    at(second));
        }
        poll(5, source(OPEN, 999), copy(-1));

        assertThat(data.progressAt()).isEqualTo(at(2));
    }

    /** Case 230. */
    @Test
    void aPositionThatGoesBackTakesItsTimeWithIt() {
        poll(240, source(OPEN, 5_024), copy(5_024));
        poll(240, source(OPEN, 5_024), copy(1_009));

        assertThat(data.flaws()).containsExactly(new Flaw(Cause.INITIAL_SYNC, "shop"));
    }

    private static SourceView.Index failingReads(long maxSeqNo) {
        return new SourceView.Index("shop*", OPEN, source(OPEN, maxSeqNo).stats(), Set.of(), null, Set.of(0), null);
    }

    /** Case 235. */
    @ParameterizedTest
    @CsvSource({"10, 1", "11, 100"})
    void failedReadsAndTheLastWriteSurviveARestartUnlessTheSourceWasWritten(long seqNoAfterRestart, int lastWrite) {
        poll(0, source(OPEN, 9), copy(9));
        IntStream.rangeClosed(1, 80).forEach(second -> poll(second, failingReads(10), copy(9)));
        restart();
        IntStream.rangeClosed(100, 150).forEach(second -> poll(second, failingReads(seqNoAfterRestart), copy(9)));

        assertThat(data.lags()).filteredOn(lag -> lag.writesAsOf().equals(at(0)))
                .extracting(Lag::activity)
                .containsExactly(new ReplicatedData.Activity(at(lastWrite), List.of(), new Gaps.Gap(at(1), at(150))));
    }

    /** Case 233, with the write index of the alias excluded. */
    @Test
    void anAliasThatAlsoPointsToAnUncopiedIndexLagsUntilItIsTheSameAgain() {
        var excluded = new IndexMetadata("tmp", "tmp", Instant.EPOCH, 1, 1, true, false, false, false, List.of(1L), 1,
                Set.of("live"), Set.of());
        poll(10, source(OPEN, 9), copy(9));
        poll(11, source(OPEN, 9), copy(9), excluded);
        restart();
        poll(300, source(OPEN, 9), copy(9), excluded);
        assertThat(data.lags()).extracting(Lag::name, Lag::writesAsOf).containsExactly(tuple("live", at(10)));

        poll(301, source(OPEN, 9), copy(9));
        assertThat(lagAt(301)).isZero();
    }

    /** Case 234. */
    @Test
    void aConfirmedDifferenceSurvivesARestartAndEndsWithAResync() {
        var differs = new Flaw(Cause.DIFFERS, "shop", 10, 10);
        inventory.noteComparison("copy", differs);
        poll(1, source(OPEN, 9), copy(9));
        restart();
        assertThat(inventory.update(null, Map.of("shop", copy(9)), at(2)).flaws()).containsExactly(differs);

        poll(3, source(OPEN, 9), copy(index("another copy", true), position(9)));
        assertThat(data.flaws()).isEmpty();
    }

    private void pollReplacement(int second, int inSource, int inCopy) {
        var position = position(inCopy - 1).with(new Position.Target("copy", 0, inCopy, Claims.NONE));
        poll(second, new SourceView.Index("shop*", OPEN, source(OPEN, inSource - 1).stats(), Set.of(), null, Set.of(),
                (long) inSource), copy(index("copy", true), position));
    }

    /** Case 232. */
    @Test
    void aReplacementNeedsNearlyAllDocumentsUntilItHasHadThemForMaxLag() {
        var old = FollowedIndex.to("shop*", catalog(Stream.of()), index("deleted", true));
        registry = Registry.EMPTY.retire(new RetiredCopy("shop", "old copy", at(0), old, true, true), null);
        pollReplacement(1, 100, 100);
        pollReplacement(57, 20_000, 2_675);
        var lacking = new Flaw(Cause.REPLACEMENT, "shop", 17_325, 20_000);
        assertThat(data.flaws()).containsExactly(lacking);
        restart();
        assertThat(inventory.update(null, Map.of("shop", copy(9)), at(60)).flaws()).containsExactly(lacking);

        poll(70, withoutShard(true),
                copy(index("copy", true), position(2_674).with(new Position.Target("copy", 0, 2_675, Claims.NONE))));
        assertThat(data.flaws()).as("the source cannot be counted").containsExactly(lacking);

        pollReplacement(100, 20_000, 19_900);
        pollReplacement(220, 20_000, 20_000);
        restart();
        pollReplacement(221, 30_000, 20_000);
        assertThat(data.flaws()).isEmpty();
    }

    /** Case 237. */
    @ParameterizedTest
    @CsvSource({"shop*, *, 100", "shop*, shop, 100", "other*, *, 0"})
    void anEditedPatternKeepsTheTimeOfACopyThatTheLastReportCovered(String before, String after, int completeAsOf) {
        restartWith(before);
        poll(100, source(OPEN, 9), copy(9));
        restartWith(after);
        poll(110, new SourceView.Index(after, OPEN, source(OPEN, 20).stats(), Set.of(), null, Set.of(), null), copy(9));

        assertThat(data.flaws()).isEmpty();
        assertThat(lagAt(110)).isEqualTo(110 - completeAsOf);
    }

    /** Case 239. */
    @Test
    void aLossInTheSourceIsReportedAlsoIfTheIndexWasAlreadyStopped() {
        var stopped = copy(index("copy", true), position(9).stop(FailureCode.FOREIGN_WRITE.because("written")));
        poll(1, source(OPEN, 9), stopped);
        poll(60, source(OPEN, 3), stopped);

        assertThat(inventory.problems()).extracting(ReplicationReading.Problem::state)
                .containsExactly(ReplicationReading.State.SOURCE_LOST);
    }

    private static IndexMetadata other(String name, int createdAt, Set<String> rolledOver) {
        return new IndexMetadata(name, name, at(createdAt), 1, 1, true, false, false, false, List.of(1L), 1, Set.of(),
                rolledOver);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIndexThatTakesOverAnAliasReplacesNothingOnlyIfTheLastMoveWasARollover(boolean isRollover) {
        var first = other("first", -20, Set.of("live"));
        var previous = other("previous", -10, isRollover ? Set.of("live") : Set.of());
        for (var old : List.of(first, previous)) {
            registry = registry.replaceLink(old.name(), null,
                    FollowedIndex.to("other", catalog(Stream.of()), old).plusSoleAliases(Set.of("live")));
        }

        poll(1, source(OPEN, 999), copy(9), first, previous);

        assertThat(data.flaws().stream().anyMatch(flaw -> flaw.cause() == Cause.REPLACEMENT)).isEqualTo(!isRollover);
    }

    @Test
    void anIndexThatGetsAnAliasDuringATakeoverDoesNotInheritTheLagOfOthers() {
        data = new ReplicatedData(at(500), List.of(Lag.completeAsOf(entry, at(500))),
                List.of(new Flaw(Cause.INITIAL_SYNC, "shop").withAlias(false)), null);
        restart();
        var copy = new IndexMetadata("shop", "copy", Instant.EPOCH, 1, 1, true, false, false, false, List.of(1L), 1,
                Set.of(), Set.of());

        poll(510, source(OPEN, 999), copy(copy, position(-1)));

        assertThat(data.flaws()).containsExactly(new Flaw(Cause.INITIAL_SYNC, "shop"));
    }

    @Test
    void deletedDocumentsThatAComparisonHasFoundOutlastARestartUntilTheNextComparison() {
        var clean = new Flaw(Cause.DIFFERS, "shop", 0, 10);
        inventory.noteComparison("copy", clean.withUndeleted(5));
        poll(1, source(OPEN, 9), copy(9));
        restart();
        poll(2, source(OPEN, 9), copy(9));
        assertThat(data.flaws()).containsExactly(clean.withUndeleted(5));

        inventory.noteComparison("copy", clean.withUndeleted(0));
        poll(3, source(OPEN, 9), copy(9));
        assertThat(data.flaws()).isEmpty();
    }
}
