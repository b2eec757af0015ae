package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.index.ShardStats;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PositionTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final Claim CREATE = new Claim("new", null, 11L, null);
    private static final Claim UPDATE = new Claim("old", 3L, 22L, null);
    private static final Claim DELETE = new Claim("gone", 4L, null, null);

    /** Ten documents are copied. */
    private final Position position = new Position(Position.Source.at("a", 1, 9),
            new Position.Target("b", 9, 10, Claims.NONE), Map.of(), List.of(), null, null, null);
    private final Position claimed = position.claiming(List.of(CREATE, UPDATE, DELETE), NOW);

    private static ShardStats stats(String history, long maxSeqNo) {
        return new ShardStats("node", history, maxSeqNo, maxSeqNo, 0);
    }

    @Test
    void anotherHistoryOrALowerSequenceNumberIsALoss() {
        assertThat(position.findLoss(stats("a", 20), stats("b", 9))).isEmpty();
        assertThat(position.findLoss(stats("x", 20), stats("b", 9))).contains(Position.SOURCE_LOSS);
        assertThat(position.findLoss(stats("a", 8), stats("b", 9))).contains(Position.SOURCE_LOSS);
        assertThat(position.findLoss(stats("a", 9), stats("x", 9))).map(Failure::code)
                .contains(FailureCode.TARGET_LOST_WRITES);
        assertThat(position.findLoss(stats("a", 9), stats("b", 8))).map(Failure::code)
                .contains(FailureCode.TARGET_LOST_WRITES);
    }

    @Test
    void onlyASequenceNumberWithoutADocumentCallsForASearch() {
        assertThat(position.copied(11, List.of(10L, 11L)).mayLackDeletes()).isFalse();
        assertThat(position.copied(11, List.of(11L, 12L)).copied(12, List.of(12L)).mayLackDeletes()).isTrue();
    }

    @Test
    void aSearchThatBeganBeforeAnAuditMustRunAgain() {
        var began = position.copied(11, List.of(11L));

        assertThat(began.searchedForDeletes(began).mayLackDeletes()).isFalse();
        assertThat(began.needingSearchForDeletes().searchedForDeletes(began).mayLackDeletes()).isTrue();
    }

    @Test
    void theClaimOfAFrozenProcessToCreateOutlivesTheSameWriteOfAnother() {
        var all = List.of(CREATE, UPDATE, DELETE);

        var after = claimed.claiming(all, NOW).applied(all, claimed.target().claims(), List.of(), NOW).target();

        assertThat(after.claims().stream()).containsExactly(CREATE);
        assertThat(after.claims().withoutExpired(NOW.plus(Claims.KEPT_FOR)).stream()).isEmpty();
        assertThat(List.of(after.ownUpTo(), after.documents())).containsExactly(12L, 10L);
    }

    @Test
    void anAuditAcceptsOnlyTheClaimedContent() {
        var audit = new ForeignWriteAudit(claimed.target());

        assertThat(audit.accept("new", 10, 11)).isTrue();
        assertThat(audit.accept("old", 10, 11)).isFalse();
        assertThat(audit.accept("other", 10, 11)).isFalse();
    }

    @Test
    void claimsExplainTheDocumentsThatTheyHaveReplacedOrDeletedAndNoMore() {
        var audit = new ForeignWriteAudit(claimed.target());
        audit.accept("old", 10, 22);

        assertThat(audit.conclude(8, Map.of("old", 10L), 11))
                .contains(new Position.Target("b", 11, 9, Claims.NONE.plus(List.of(CREATE), NOW)));
        assertThat(audit.conclude(7, Map.of("old", 10L), 12)).isEmpty();
        assertThat(audit.conclude(8, Map.of("old", 10L, "gone", 4L), 11)).isEmpty();
    }

    @Test
    void aClaimToUpdateDoesNotExplainADelete() {
        assertThat(new ForeignWriteAudit(claimed.target()).conclude(9, Map.of("gone", 4L), 10)).isEmpty();
    }

    @Test
    void aShardIsCompleteAsOfTheLastTimeAtWhichTheSourceHadNothingMore() {
        var freshness = new LagTracker();
        freshness.observe(5, NOW);
        freshness.observe(5, NOW.plusSeconds(1));
        freshness.observe(9, NOW.plusSeconds(2));

        assertThat(freshness.completeAsOf(4)).isEmpty();
        assertThat(freshness.completeAsOf(8)).contains(NOW.plusSeconds(1));
        assertThat(freshness.completeAsOf(9)).contains(NOW.plusSeconds(2));
    }

    @Test
    void onlyTheLastPageCompletesTheWritesAndThePositionStaysAtTheCheckpoint() {
        var page = position.copied(11, List.of(10L, 13L));

        assertThat(page.source()).isEqualTo(new Position.Source("a", 1, 11, 13, 9, 9));
        assertThat(page.needsRead(stats("a", 11))).isTrue();
        assertThat(page.reachedEnd().source().writtenUpTo()).isEqualTo(11);
    }

    @Test
    void aSourceThatHasLostAWriteAboveThePositionHasLostData() {
        assertThat(position.copied(11, List.of(10L, 13L)).findLoss(stats("a", 12), stats("b", 9)))
                .contains(Position.SOURCE_LOSS);
    }

    @Test
    void aPlannedSwitchNeedsBothTheWritesAndTheDeletes() {
        var withoutLastPage = position.copied(11, List.of(10L, 11L));
        var withoutDeletes = position.copied(11, List.of(11L)).reachedEnd();

        assertThat(withoutLastPage.findMissing(stats("a", 11), 1, stats("b", 9))).isPresent();
        assertThat(withoutDeletes.findMissing(stats("a", 11), 1, stats("b", 9))).isPresent();
        assertThat(withoutLastPage.reachedEnd().findMissing(stats("a", 11), 1, stats("b", 9))).isEmpty();
    }
}
