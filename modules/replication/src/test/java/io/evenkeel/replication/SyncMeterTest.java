package io.evenkeel.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.SyncProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SyncMeterTest {

    private final SyncMeter meter = new SyncMeter();

    private static IndexStatus index(IndexStatus.State state, long copied, long writes) {
        return new IndexStatus("shop", state,
                new IndexStatus.Progress(0, copied, writes, List.of(), 0, List.of(), false), null, List.of());
    }

    private Optional<String> measure(int second, long documents, IndexStatus... indices) {
        return meter
                .measure(new ReplicationStatus(null, List.of(indices), List.of(), List.of(), List.of(), null, false),
                        documents, Instant.EPOCH.plusSeconds(second))
                .map(SyncProgress::describe);
    }

    private Optional<String> sync(int second, long documents, long copied, long writes) {
        return measure(second, documents, index(IndexStatus.State.SYNCING, copied, writes));
    }

    @Test
    void thePositionsThatANewProcessLoadsAreNoProgress() {
        assertThat(sync(0, 0, 0, 1_000_000)).isEmpty();
        assertThat(sync(3, 0, 500_000, 1_000_000)).isEmpty();
        assertThat(sync(4, 1_000, 501_000, 1_000_000)).isEmpty();

        assertThat(sync(14, 11_000, 511_000, 1_000_000)).contains("51 %, 1,000 documents/s, about 8 min left");
    }

    @Test
    void aSourceThatIsWrittenFasterThanItIsCopiedHasNoRemainingTime() {
        sync(0, 0, 0, 1_000);
        sync(1, 100, 100, 1_000);

        assertThat(sync(11, 200, 200, 2_000)).contains("10 %, 10 documents/s, remaining time unknown");
    }

    @Test
    void aSyncThatIsStuckLosesItsRateAfterAMinute() {
        IntStream.range(0, 10).forEach(second -> sync(second, second * 10L, second * 10L, 1_000));
        IntStream.range(10, 75).forEach(second -> sync(second, 100, 100, 1_000));

        assertThat(sync(75, 100, 100, 1_000)).contains("10 %, 0 documents/s, remaining time unknown");
    }

    @Test
    void aStoppedIndexIsNoBacklogAndAnIndexThatFollowsIsNoSync() {
        var stopped = index(IndexStatus.State.STOPPED, 0, 1_000_000);
        for (int second = 0; second < 5; second++) {
            measure(second, second * 10L, index(IndexStatus.State.SYNCING, second * 10L, 200), stopped);
        }

        assertThat(measure(5, 50, index(IndexStatus.State.SYNCING, 50, 200), stopped))
                .contains("25 %, 10 documents/s, about 15 s left");
        assertThat(measure(6, 60, index(IndexStatus.State.FOLLOWING, 60, 200), stopped)).isEmpty();
    }

    @Test
    void aNewIndexThatHasNoStatisticsYetDoesNotLookLikeAGrowingBacklog() {
        var following = index(IndexStatus.State.FOLLOWING, 100, 100);
        measure(0, 0, following, index(IndexStatus.State.SYNCING, 0, 0));
        measure(1, 1, following, index(IndexStatus.State.SYNCING, 0, 0));
        measure(2, 2, following, index(IndexStatus.State.SYNCING, 0, 900));
        measure(3, 102, following, index(IndexStatus.State.SYNCING, 100, 900));

        assertThat(measure(6, 402, following, index(IndexStatus.State.SYNCING, 400, 900)))
                .contains("50 %, 100 documents/s, about 5.0 s left");
    }

    @Test
    void eachTaskOfAScanHasItsOwnRate() {
        meter.measure("a", 0, 1_000, Instant.EPOCH);
        meter.measure("a", 100, 1_000, Instant.EPOCH.plusSeconds(1));

        assertThat(meter.measure("a", 500, 1_000, Instant.EPOCH.plusSeconds(5)))
                .contains(new SyncProgress(50, 100, 5L));
        assertThat(meter.measure("b", 600, 1_000, Instant.EPOCH.plusSeconds(6))).isEmpty();
    }
}
