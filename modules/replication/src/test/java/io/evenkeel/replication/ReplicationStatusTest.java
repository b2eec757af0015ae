package io.evenkeel.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.FailureCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReplicationStatusTest {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    private static Optional<Instant> oldestBeside(FailureCode waitsFor) {
        var following = new IndexStatus("open", IndexStatus.State.FOLLOWING,
                new IndexStatus.Progress(1, 1, 1, List.of(new IndexStatus.ShardLag(0, NOW, NOW)), 0, List.of()), null,
                List.of());
        var waiting = new IndexStatus("waiting", IndexStatus.State.WAITING, IndexStatus.Progress.NONE,
                waitsFor.because("test"), List.of());
        return new ReplicationStatus(NOW, List.of(following, waiting), List.of(), List.of(), List.of(), null, true)
                .findOldest(IndexStatus.Progress::writesAsOf);
    }

    @Test
    void aClosedIndexHasNoLagButAnUnavailableOneMakesItUnknown() {
        assertThat(oldestBeside(FailureCode.INDEX_CLOSED)).contains(NOW);
        assertThat(oldestBeside(FailureCode.SHARD_UNAVAILABLE)).isEmpty();
    }
}
