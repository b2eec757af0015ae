package io.evenkeel.replication.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.testing.RandomOperations;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random operations without servers. {@code -Dseeds=1000} plays more histories, and {@code -Dseed=N} begins there. */
final class VerdictSeedsTest {

    static LongStream seeds() {
        long first = Long.getLong("seed", 0);
        return LongStream.range(first, first + Long.getLong("seeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachVerdictAgreesWithWhatAClientFinds(long seed) throws ReplicationException {
        var model = new ReplicationModel(seed % 2 == 0);
        var operations = new RandomOperations(seed, model, model.judge);
        operations.createFirstIndex();
        operations.play(3);
        model.killPrimary();
        model.restartWriter();
        model.watch(Duration.ofSeconds(25));

        assertThat(model.judge.violations()).as("seed %d%n%s", seed, model.judge.history()).isEmpty();
    }
}
