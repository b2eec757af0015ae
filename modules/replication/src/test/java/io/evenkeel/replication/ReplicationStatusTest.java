package io.evenkeel.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.FailureCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicationStatusTest {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    private static Optional<Instant> oldestBeside(FailureCode waitsFor) {
        var following = new IndexStatus("open", IndexStatus.State.FOLLOWING,
                new IndexStatus.Progress(1, 1, 1, List.of(new IndexStatus.ShardLag(0, NOW, NOW)), 0, List.of(), false),
                null, List.of());
        var waiting = new IndexStatus("waiting", IndexStatus.State.WAITING, IndexStatus.Progress.NONE,
                waitsFor.because("test"), List.of());
        return new ReplicationStatus(NOW, List.of(following, waiting), List.of(), List.of(), List.of(), null, true)
                .findOldest(IndexStatus.Progress::writesAsOf);
    }

    /** A copy can be closed while its source receives writes, and a source can be closed with a backlog. */
    @Test
    void anIndexThatWaitsIsNeverLeftOutOfTheLag() {
        assertThat(oldestBeside(FailureCode.INDEX_CLOSED)).isEmpty();
        assertThat(oldestBeside(FailureCode.SHARD_UNAVAILABLE)).isEmpty();
    }

    private static IndexStatus index(IndexStatus.State state) {
        var shards = List.of(new IndexStatus.ShardLag(0, NOW, NOW));
        return new IndexStatus(state.name(), state, new IndexStatus.Progress(1, 1, 1, shards, 0, List.of(), false),
                null, List.of());
    }

    private static ReplicationStatus status(IndexStatus... indices) {
        return new ReplicationStatus(NOW, List.of(indices), List.of(), List.of(), List.of(), null, true);
    }

    /** Case 241. */
    @ParameterizedTest
    @CsvSource({"FOLLOWING, true", "INCOMPLETE, true", "WAITING, true", "CLOSED, true", "DELETED, true",
            "SYNCING, false", "REFUSED, false", "STOPPED, false"})
    void anIndexThatIsNotCopiedLeavesNoLagForAllIndices(IndexStatus.State state, boolean hasLag) {
        var status = status(index(IndexStatus.State.FOLLOWING), index(state));

        assertThat(status.findOldestOfAll(IndexStatus.Progress::writesAsOf).isPresent()).isEqualTo(hasLag);
    }

    @Test
    void aSelectionWithoutIndicesHasNoLag() {
        assertThat(status().findOldestOfAll(IndexStatus.Progress::writesAsOf)).isEmpty();
    }

    /** Any change of a cluster's state makes a template sync due, which may wait for five seconds. */
    @Test
    void aPendingTemplateSyncDelaysOnlyTheFirstCatchUp() {
        var status = new ReplicationStatus(NOW, List.of(index(IndexStatus.State.FOLLOWING)), List.of(), List.of(),
                List.of(), null, false);

        assertThat(status.settledIfCompleteAsOf(NOW, false).outcome()).isEqualTo(ReplicationStatus.Outcome.SYNCING);
        assertThat(status.settledIfCompleteAsOf(NOW, true).outcome()).isEqualTo(ReplicationStatus.Outcome.CAUGHT_UP);
    }

    @Test
    void noIndexFollowsWhileThePollsFail() {
        var status = status(index(IndexStatus.State.FOLLOWING)).failing(FailureCode.TRANSIENT.because("test"), false);

        assertThat(status.count(IndexStatus.State.FOLLOWING)).isZero();
        assertThat(status.count(IndexStatus.State.WAITING)).isOne();
    }

    @Test
    void aTargetThatHasFallenBehindIsNoLongerCaughtUp() {
        var status = status(index(IndexStatus.State.FOLLOWING));

        assertThat(status.settledIfCompleteAsOf(NOW, true).outcome()).isEqualTo(ReplicationStatus.Outcome.CAUGHT_UP);
        assertThat(status.settledIfCompleteAsOf(NOW.plusSeconds(1), true).outcome())
                .isEqualTo(ReplicationStatus.Outcome.SYNCING);
    }
}
